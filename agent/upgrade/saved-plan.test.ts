import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { PlannedMachine, PlanView } from '../../core/plan/plan-view.ts';
import type { RackOptions } from '../../rack/index.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { changesSince, savePlans } from './saved-plan.ts';

const machine = (before: string, more: Partial<PlannedMachine> = {}): PlannedMachine => ({
  name: 'cp-1',
  role: 'controlplane',
  from: '10.0.0.1',
  address: '10.0.0.1',
  macs: ['b', 'a'],
  changes: [{ document: 'system', path: 'Talos', before, after: 'v1.13.9' }],
  ...more,
});
const planOf = (...machines: readonly PlannedMachine[]): PlanView => ({
  rack: 'lab',
  digest: 'd',
  machines,
  steps: [],
});
const planned = planOf(machine('v1.13.8'));

describe('a saved upgrade plan', () => {
  it('is reported once for all its parts, with the command that applies it', async () => {
    const events: Event[] = [];
    const readText = () => readFile('examples/three-nodes/rack.yaml', 'utf8');
    const { validatePlan, finish } = savePlans(
      { path: 'lab.plan.json', rackFilePath: 'rack.yaml', flags: {} },
      { rackFile: { spec: {} } as RackOptions['rackFile'], emit: (event) => events.push(event) },
      { files: { readText, writeAtomically: async () => undefined }, clock: { now: () => new Date(0) } },
    );
    for (const plan of [planned, planOf(), planOf()]) await validatePlan?.(plan);
    expect(finish({ kind: 'shown', steps: 2 })).toMatchObject({ next: 'rackwright apply lab.plan.json' });
    expect(events).toMatchObject([{ type: 'file.written', path: 'lab.plan.json' }]);
  });

  it('stays valid while nothing has changed, and when it is partly done', () => {
    expect(changesSince(planned, planOf(machine('v1.13.8', { macs: ['a', 'b'] })))).toEqual([]);
    expect(changesSince(planned, planOf(machine('', { changes: [] })))).toEqual([]);
  });

  it.each<[string, PlannedMachine, string]>([
    ['runs another version', machine('v1.13.7'), mentioning('cp-1', 'v1.13.7', 'v1.13.9')],
    ['was replaced', machine('v1.13.8', { macs: ['c'] }), mentioning('cp-1', 'a b', '10.0.0.1', 'c', '10.0.0.1')],
    ['is new', machine('v1.13.8', { name: 'cp-2' }), mentioning('cp-2')],
  ])('is refused when a machine %s', (_what, now, change) => {
    expect(changesSince(planned, planOf(now))).toEqual([change]);
  });
});
