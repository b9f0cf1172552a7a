import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../cluster/index.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { evaluateGates, wait } from '../../../core/plan/gate.ts';
import { groupGateResults } from '../../../core/plan/preview-gates.ts';
import { observationOf, healthySpec as spec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { clusterLock } from '../../../rack/access/cluster-lock.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { BootEntries } from '../../../talos/index.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { upgradeFailedAnnotation } from '../../disruption/cordon.ts';
import { defaultPolicy } from '../default-policy.fixture.ts';
import type { UpgradeDeps } from './upgrade-deps.ts';
import { upgradePlan } from './upgrade-plan.ts';

/** The state of a cluster right before cp-1 goes down for its upgrade. */
interface World {
  readonly entries: BootEntries;
  /** Names of nodes that are not Ready. */
  readonly away: readonly string[];
  readonly etcd: Partial<EtcdCluster['members'][number]>;
  readonly drbd: readonly string[];
  readonly holder: string | undefined;
  /** The failed-upgrade annotation of Node cp-1. */
  readonly failure: string | undefined;
  /** The problem of the API servers on the other control planes. */
  readonly apiProblem: string | undefined;
}
const healthy: World = {
  entries: { booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.8.efi' },
  away: [],
  etcd: {},
  drbd: [],
  holder: undefined,
  failure: undefined,
  apiProblem: undefined,
};

/** Incidents reported for other tools, and the gates that prevent them here. */
const incidents: readonly {
  readonly complaint: string;
  readonly gates: readonly string[];
  readonly when: Partial<World>;
}[] = [
  {
    complaint: 'omni#1552: a machine that had fallen back was upgraded again, which deleted the running image',
    gates: ['boot-entry'],
    when: { entries: { booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.9.efi' } },
  },
  {
    complaint: 'omni#1552: a machine that had fallen back was upgraded again from another computer',
    gates: ['failed-upgrade'],
    when: { failure: 'cp-1 was upgraded to v1.13.9, rebooted, and runs v1.13.8 again' },
  },
  {
    complaint: 'omni#509: a machine fell back long after its upgrade was reported as done',
    gates: ['boot-entry'],
    when: { entries: { ...healthy.entries, fallback: 'Talos-v1.13.7.efi' } },
  },
  {
    complaint: 'talos#7423: a control plane was upgraded while another etcd member was unhealthy',
    gates: ['etcd-majority'],
    when: { etcd: { isHealthy: false } },
  },
  {
    complaint: 'talos#5794: a control plane was upgraded while another was still an etcd learner',
    gates: ['etcd-majority'],
    when: { etcd: { isLearner: true } },
  },
  {
    complaint: 'cluster-api#10125: two control planes were down at once, and the cluster did not recover',
    gates: ['one-control-plane'],
    when: { away: ['cp-2'] },
  },
  {
    complaint: 'the last working API server went down with its machine while all nodes were Ready',
    gates: ['api-survives'],
    when: { apiProblem: 'is Running: CrashLoopBackOff' },
  },
  {
    complaint: 'system-upgrade-controller#282: the next machine was drained before the last one was back',
    gates: ['neighbours'],
    when: { away: ['node-1'] },
  },
  {
    complaint: 'piraeus-operator#953: a machine with the only UpToDate replica of a volume was rebooted',
    gates: ['drbd'],
    when: { drbd: ['drbd1000'] },
  },
  {
    complaint: 'k0sctl#381: two operators changed one cluster at the same time',
    gates: ['cluster-claim'],
    when: { holder: 'anna@laptop' },
  },
];

const { signal } = new AbortController();
const [entry] = spec.machines;

/** The gates of the step that takes cp-1 down. The rest of the plan is not evaluated. */
const gatesOf = ({
  kube,
  clock,
  queryEtcd,
  talos,
}: {
  kube: UseKube;
  clock: VirtualClock;
  queryEtcd: UpgradeDeps['queryEtcd'];
  talos?: unknown;
}) => {
  const deps = {
    spec,
    clock,
    queryEtcd,
    cluster: { kube, talos },
    claim: clusterLock({ kube, clock, own: 'us' }),
    target: { version: 'v1.13.9', image: '' },
    backup: { newest: undefined },
  } as unknown as UpgradeDeps;
  return upgradePlan([[entry!]], deps, defaultPolicy()).find(({ id }) => id === `upgrade/${entry!.name}`)?.gates ?? [];
};

/** Returns the ids of the gates that do not pass. */
async function blockingGates(when: Partial<World>): Promise<readonly string[]> {
  const { entries, away, etcd, drbd, holder, failure, apiProblem } = { ...healthy, ...when };
  const clock = new VirtualClock();
  const nodes = spec.machines.map(({ name }) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name },
    status: { conditions: [{ type: 'Ready', status: away.includes(name) ? 'Unknown' : 'True' }] },
  }));
  const client = {
    list: async (_version: string, kind: string) => (kind === 'Node' ? nodes : []),
    get: async (_version: string, kind: string) => {
      if (kind === 'Node')
        return { metadata: { annotations: failure === undefined ? {} : { [upgradeFailedAnnotation]: failure } } };
      return holder === undefined ? undefined : { spec: { holderIdentity: holder } };
    },
  } as unknown as KubeClient;
  const kube: UseKube = (use) => use(client);
  const member = { isLearner: false, isHealthy: true, isResponding: true };
  const members = spec.machines.flatMap(({ name, role }, at) =>
    role === 'controlplane' ? [{ ...member, id: BigInt(at), hostname: name, ...(name === 'cp-3' ? etcd : {}) }] : [],
  );
  const talos = async () => ({ staticPods: [{ name: 'kube-system/kube-apiserver', problem: apiProblem }] });
  const gates = gatesOf({ kube, clock, talos, queryEtcd: async () => ({ members, problems: [], doubts: [] }) });
  const image = { extensions: ['drbd'] };
  const disks = observationOf(1).disks.concat(drbd.map((name) => ({ ...observationOf(1).disks[0]!, name })));
  const observation = { ...observationOf(1), mode: 'configured', image, disks } as unknown as TalosObservation;
  const found = { observation, entries, isWritten: false };
  const answers = await Promise.all(gates.map((gate) => evaluateGates([gate], found, signal)));
  return gates.filter((_, at) => answers[at]?.kind !== 'pass').map(({ id }) => id);
}

describe('the gates before a machine goes down', () => {
  it('pass in a healthy cluster', async () => {
    expect(await blockingGates({})).toEqual([]);
  });

  it.each(incidents)('prevent $complaint', async ({ gates, when }) => {
    expect((await blockingGates(when)).filter((id) => gates.includes(id))).not.toEqual([]);
  });

  it('each give a hint while they wait', () => {
    const unexpectedCall = () => Promise.reject(new Error('is not asked'));
    const gates = gatesOf({ kube: unexpectedCall, clock: new VirtualClock(), queryEtcd: unexpectedCall });
    const answers = gates.map((gate) => ({ gate, machine: 'cp-1', answer: wait('not yet') }));
    expect(groupGateResults(answers).filter(({ hint }) => hint === undefined)).toEqual([]);
  });

  it('each prevent at least one listed incident', () => {
    const unexpectedCall = () => Promise.reject(new Error('is not asked'));
    const ids = gatesOf({ kube: unexpectedCall, clock: new VirtualClock(), queryEtcd: unexpectedCall }).map(
      ({ id }) => id,
    );
    expect(ids.length).toBeGreaterThan(3);
    expect(ids.filter((id) => !incidents.some(({ gates }) => gates.includes(id)))).toEqual([]);
  });
});
