import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../core/machines/machine.ts';
import type { PlannedMachine } from '../../core/plan/plan-view.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { disk, healthySpec, mac, observationOf, rackOf } from '../preflight/testing/healthy-rack.ts';
import { changedFacts, factsOf, writesIn } from './plan-facts.ts';

const facts = (more: Partial<TalosObservation> = {}) =>
  factsOf(healthySpec, rackOf(observationOf(1, more), observationOf(2), observationOf(3), observationOf(4)));
const other = { name: 'eno9', mac: mac(9), isUp: true, isPhysical: true };

describe('changedFacts', () => {
  it('reports nothing when no fact has changed', () => {
    expect(changedFacts(facts(), facts({ bootMark: 'another', stage: 'booting' }))).toEqual([]);
  });

  it.each<[string, Partial<TalosObservation>, string]>([
    ['serial', { disks: [disk('S9')] }, mentioning('cp-1', 'S1', 'none')],
    ['signatures', { disks: [disk('S1', { signatures: ['lvm2-pv'] })] }, mentioning('cp-1', 'lvm2-pv')],
    ['certificate', { fingerprint: 'x' }, mentioning('cp-1', 'print-1', 'x')],
    ['MAC addresses', { links: [...observationOf(1).links, other] }, mentioning('cp-1', mac(1), mac(1), mac(9))],
    ['mode', { mode: 'configured' }, mentioning('cp-1', 'maintenance', 'configured')],
    ['UUID', { uuid: 'x' }, mentioning('cp-1', '4c4c4544-0042-3510-8052-b4c04f593101', 'x')],
  ])('names the machine and its old and new %s', (_what, more, change) => {
    expect(changedFacts(facts(), facts(more))).toContainEqual(change);
  });

  it('names a machine that is gone or new in the rack file', () => {
    const { 'cp-1': _, ...without } = facts();
    expect(changedFacts(without, facts())).toContainEqual(mentioning('cp-1', 'maintenance'));
    const unreachable = factsOf(healthySpec, rackOf(observationOf(2)));
    expect(changedFacts(facts(), unreachable)).toContainEqual(mentioning('cp-1', 'absent'));
  });

  it('names a machine that was blocked in the plan and would now be written', () => {
    const held: PlannedMachine = {
      name: 'cp-3',
      role: 'worker',
      from: 'a',
      address: 'a',
      macs: [],
      blockedBy: ['clock'],
    };
    const { blockedBy: _, ...fit } = { ...held, writes: { path: '/dev/sda', sizeBytes: '1', signatures: [] } };
    const [before, now] = [{ machines: [held] }, { machines: [fit] }];
    expect(changedFacts(writesIn(before), writesIn(now))).toEqual([mentioning('cp-3')]);
    expect(changedFacts(writesIn(now), writesIn(now))).toEqual([]);
  });
});
