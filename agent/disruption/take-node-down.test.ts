import { describe, expect, it } from 'vitest';
import { isCordoned } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { type Gate, type GateVerdict, pass, stop, wait } from '../../core/plan/gate.ts';
import { done, type Step, todo } from '../../core/plan/step.ts';
import { minutes } from '../../core/values/millis.ts';
import { forgetSteps } from '../../rack/memory/forget-steps.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { outcomeOf } from '../../rack/run/run-outcome.ts';
import { InMemoryRack } from '../../test/fakes/cluster/in-memory-rack.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { takeNodeDown } from './take-node-down.ts';
import { withUncordon } from './uncordon-on-exit.ts';

const refused = defineFault<object>('test/take-down-refused', {
  kind: 'operator',
  exitCode: 3,
  title: () => 'refused',
  state: () => '',
  remedy: () => '',
})({});

/** A gate that gives these answers in turn, and then repeats the last. */
const gateOf = (...answers: GateVerdict[]): Gate => ({
  id: 'test',
  title: '',
  check: async () => (answers.length > 1 ? answers.shift()! : answers[0]!),
});

/** Takes cp-1 down with a reboot step that `change` modifies. */
async function takeDown(change: (open: OpenRack, rack: InMemoryRack) => Partial<Step>, { workers = 1 } = {}) {
  const rack = await InMemoryRack.start({ controlPlanes: 1, workers });
  const [before, warnings] = [rack.journal.entries.length, [] as string[]];
  const outcome = await rack.run((open, entry) => {
    const reboot: Step = {
      id: 'reboot/cp-1',
      title: '',
      after: [],
      timeout: minutes(5),
      check: async ({ uncertain }) => (uncertain ? done : todo('')),
      apply: async () => undefined,
      ...change(open, rack),
    };
    const plan = takeNodeDown(entry, { ...open, spec: rack.spec }, { after: [], steps: [reboot] });
    const emit: OpenRack['options']['emit'] = (event) => event.type === 'plan.doubted' && warnings.push(event.reason);
    return withUncordon(
      { ...open, options: { ...open.options, emit } },
      async () => outcomeOf(await open.execute(plan)) ?? { kind: 'done', what: '' },
    );
  }, 'cp-1');
  const steps = (type: string) =>
    rack.journal.entries
      .slice(before)
      .flatMap(({ record }) => (record.type === type && 'step' in record ? [record.step] : []));
  const cordoned = rack.kubernetes.nodes().some(isCordoned);
  return { outcome, cordoned, warnings, started: steps('step.started'), confirmed: steps('step.confirmed') };
}

describe('takeNodeDown', () => {
  it.each([
    [1, ['cordon/cp-1', 'drain/cp-1', 'reboot/cp-1']],
    [0, ['cordon/cp-1', 'reboot/cp-1']],
  ])('with %i other nodes runs %j', async (workers, confirmed) => {
    expect(await takeDown(() => ({}), { workers })).toMatchObject({ outcome: 'done', confirmed });
  });

  it.each<[string, Partial<Step>, string]>([
    ['gate stops', { gates: [gateOf(stop(refused))] }, 'test/take-down-refused'],
    ['gate keeps waiting', { gates: [gateOf(wait('not yet'))] }, 'core/step-timeout'],
    ['check refuses', { check: () => Promise.reject(refused) }, 'test/take-down-refused'],
  ])("does not cordon the node if a later step's %s", async (_what, step, outcome) => {
    expect(await takeDown(() => step)).toMatchObject({ outcome, started: [], warnings: [] });
  });

  it('does not evaluate a gate that only holds after earlier steps before the cordon', async () => {
    const { started } = await takeDown(() => ({ gates: [{ ...gateOf(stop(refused)), holdsLater: true }] }));
    expect(started).toEqual(['cordon/cp-1']);
  });

  it('refuses a machine that is registered under another name', async () => {
    const result = await takeDown((_open, { kubernetes, spec }) => {
      const status = { addresses: [{ type: 'InternalIP', address: spec.machines[0]!.address }] };
      kubernetes.nodes = () => [{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'talos-abc' }, status }];
      return {};
    });
    expect(result).toMatchObject({ outcome: 'installer/node-of-another-name', confirmed: [] });
  });
});

describe('withUncordon', () => {
  it('uncordons a node whose operation stopped after the drain', async () => {
    const result = await takeDown(() => ({ gates: [gateOf(pass, stop(refused))] }));
    expect(result).toMatchObject({
      outcome: 'test/take-down-refused',
      started: ['cordon/cp-1'],
      cordoned: false,
      warnings: [],
    });
  });

  it('uncordons a node that refused the request', async () => {
    const result = await takeDown(({ journal }) => ({
      async apply() {
        await forgetSteps(journal, ['reboot/cp-1'], 'refused');
        throw refused;
      },
    }));
    expect(result).toMatchObject({ started: ['cordon/cp-1', 'reboot/cp-1'], cordoned: false });
  });

  it('warns that a node stays cordoned once it was asked to go down', async () => {
    const result = await takeDown(() => ({ apply: () => Promise.reject(refused) }));
    expect(result).toMatchObject({ cordoned: true, warnings: [mentioning('cp-1')] });
  });

  it('warns if Kubernetes is unreachable when the operation stops', async () => {
    const result = await takeDown(({ cluster }) => ({
      apply() {
        Object.assign(cluster, { kube: () => Promise.reject(refused) });
        return Promise.reject(refused);
      },
    }));
    expect(result.warnings).toEqual([mentioning('cp-1', 'refused')]);
  });
});
