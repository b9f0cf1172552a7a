import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { talosUnreachable } from '../../talos/index.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { isNoResponse } from '../status/cluster-facts.ts';
import { evaluateStatus, isProblem } from '../status/evaluate-status.ts';
import { nextCommands } from '../status/next-commands.ts';
import { readClusterFacts } from '../status/read-cluster-facts.ts';
import { healthyCluster } from '../status/testing/healthy-cluster.ts';
import { type SlowCluster, slowCluster } from '../status/testing/slow-cluster.ts';
import { ensureStateKnown } from './ensure-state-known.ts';
import { inspectPowerStates } from './inspect/inspect-power-states.ts';
import { inspectVip } from './inspect/inspect-vip.ts';
import { findCases } from './recovery-cases.ts';

const next = nextCommands({ rackFile: 'lab.yaml', kubeconfig: 'k', talosconfig: 't' });
const never = 3_600_000;

/** Adds the VIP, which cp-1 holds, and BMCs. These requests have their clients' timeout of 10 s and no second attempt. */
function slowRack({ delayOf, dead = [] }: SlowCluster, { spec }: ReturnType<typeof slowCluster>, clock: VirtualClock) {
  const vip = '10.0.0.10';
  const respond = async (request: string, value: unknown) => {
    if (delayOf(request) > 10_000) throw talosUnreachable({ at: '', call: request, reason: '' }, { isTimeout: true });
    return value;
  };
  const addressesOf = (name: string) => (name === 'cp-1' ? [{ spec: { address: `${vip}/32` } }] : []);
  const machines = spec.machines.map((entry) => ({ ...entry, mac: entry.name }));
  return {
    options: { rackFile: { spec: { machines, network: { vip } } } },
    cluster: {
      talos: ({ name }: MachineSpec) => respond(`${name} addresses`, addressesOf(name)),
      kube: () => respond('kubernetes readyz', true),
      kubeAt: ({ name }: MachineSpec) => respond(`${name} readyz`, !dead.includes(name)),
    },
    power: async ({ name }: MachineSpec) => ({ status: () => respond(`${name} bmc`, 'on') }),
    memory: { installOf: (name: string) => ({ macs: [name] }), removedMachines: () => [] },
    journal: { entries: [] },
    ports: { clock },
  } as unknown as OpenRack;
}

async function diagnose(state: SlowCluster) {
  const clock = new VirtualClock();
  const sources = slowCluster(state, clock);
  const read = await readClusterFacts(sources, clock);
  const rack = slowRack(state, sources, clock);
  const responding = sources.spec.machines.filter(
    ({ role }, at) => role === 'controlplane' && !isNoResponse(read.machines[at]!.talos),
  );
  const facts = {
    ...{ ...healthyCluster, ...read },
    vip: await inspectVip(rack, responding),
    switches: await inspectPowerStates(rack, read.machines),
  };
  const cases = findCases(facts).map(({ row, finding }) => `${row.kind} ${finding.machine ?? ''}`.trim());
  return { facts, cases, lines: evaluateStatus(facts, next) };
}

/** Delays around both timeouts, used in turn for each kind of request to each host. */
const delays = fc.func<[string], readonly number[]>(
  fc.array(fc.constantFrom(0, 0, 2400, 2600, 9900, 10_100, never, never), { minLength: 1, maxLength: 2 }),
);
function inTurn(delaysOf: (request: string) => readonly number[]): SlowCluster['delayOf'] {
  const counts = new Map<string, number>();
  return (request) => {
    const [some, count] = [delaysOf(request), counts.get(request) ?? 0];
    counts.set(request, count + 1);
    return some[count % some.length] ?? 0;
  };
}

describe.each<[string, Omit<SlowCluster, 'delayOf'>, readonly string[]]>([
  ['a healthy cluster', {}, []],
  ['a dead worker', { dead: ['node-1'] }, ['worker-dead node-1']],
  ['a dead control plane', { dead: ['cp-2'] }, ['control-plane-dead cp-2']],
  ['a stopped etcd member', { stopped: ['cp-3'] }, ['etcd-member-stuck cp-3']],
  ['a partitioned etcd member', { cutOff: ['cp-1'] }, ['etcd-cut-off cp-1']],
])('with %s', (_what, state, trueCases) => {
  it('finds the failure if all responses are prompt', async () => {
    const { cases, lines } = await diagnose({ ...state, delayOf: () => 0 });
    expect(cases).toEqual(trueCases);
    expect(lines.some(isProblem)).toBe(trueCases.length > 0);
  });

  it('no delay of any response yields a wrong repair, a false critical or a false success', () =>
    fc.assert(
      fc.asyncProperty(delays, async (delaysOf) => {
        const { facts, cases, lines } = await diagnose({ ...state, delayOf: inTurn(delaysOf) });
        // `rack-silent` has no plan: it only reports that nothing responds.
        expect(trueCases).toEqual(expect.arrayContaining(cases.filter((one) => one !== 'rack-silent')));
        expect(lines.map((line) => line.next).join()).not.toMatch(/reset|--case/);

        expect(lines.filter(({ severity }) => severity === 'critical')).toEqual([]);

        if (trueCases.length === 0) return;
        expect(lines.some(isProblem)).toBe(true);
        if (cases.length === 0)
          expect(() => ensureStateKnown(facts)).toThrow(
            expect.objectContaining({ code: 'agent/state-unknown', exitCode: 6 }),
          );
      }),
      { numRuns: 500 },
    ));
});

describe('a failure that only timeouts suggest', () => {
  it.each([
    ['quorum-lost', /etcdStatus|kubernetes/],
    ['control-plane-dead', /cp-2/],
    ['etcd-member-stuck', /cp-2 etcdStatus/],
  ])('is repaired only with --case %s', async (kind, slow) => {
    const { facts, cases } = await diagnose({ delayOf: (request) => (slow.test(request) ? never : 0) });
    expect(cases).toEqual([]);
    expect(() => ensureStateKnown(facts)).toThrow(
      expect.objectContaining({ exitCode: 6, remedy: expect.stringContaining(`--case ${kind}`) as string }),
    );
    expect(findCases(facts, kind).map(({ row }) => row.kind)).toEqual([kind]);
  });

  it('is repaired without --case once Kubernetes confirms it', async () => {
    const { cases } = await diagnose({
      dead: ['cp-2'],
      delayOf: (request) => (request.startsWith('cp-2') ? never : 0),
    });
    expect(cases).toEqual(['control-plane-dead cp-2']);
  });

  it('is never lost quorum while Kubernetes responds', async () => {
    const { facts } = await diagnose({ delayOf: (request) => (request.includes('etcdStatus') ? never : 0) });
    expect(findCases(facts, 'quorum-lost')).toEqual([]);
  });
});
