import type { ClusterFacts, EtcdMemberView, MachineFacts, NodeFacts } from '../cluster-facts.ts';

/** Facts of a healthy cluster with three control planes and one worker, for tests to modify. */
export const talosVersion = 'v1.13.9';
export const running = { stage: 'running', isReady: true, unmetConditions: [], version: talosVersion };
export const noResponse = { failure: 'refusal', silence: 'no response' } as const;
export const timedOut = { failure: 'timeout', silence: 'timed out after 10s' } as const;
export const members = [1, 2, 3].map((id) => ({ id: BigInt(id), hostname: `cp-${id}`, isLearner: false }));
export const memberView = (id: number): EtcdMemberView => ({ id: BigInt(id), hasLeader: true, errors: [], members });
export const leaderless = (id: number) => ({ id: BigInt(id), hasLeader: false, errors: ['etcdserver: no leader'] });

const controlPlane = (id: number, more: Partial<MachineFacts> = {}): MachineFacts => ({
  ...{ name: `cp-${id}`, role: 'controlplane', address: `10.0.0.${id}`, talos: running, etcd: memberView(id) },
  ...more,
});
export const worker: MachineFacts = { name: 'node-1', role: 'worker', address: '10.0.0.9', talos: running };
export const machines = (...changes: Partial<MachineFacts>[]) => [
  ...[1, 2, 3].map((id) => controlPlane(id, changes[id - 1])),
  worker,
];
export const off = { talos: noResponse, etcd: noResponse };
export const names = ['cp-1', 'cp-2', 'cp-3', 'node-1'];
export const nodes = names.map((name): NodeFacts => ({ name, isCordoned: false }));
export const flux = { kind: 'applied', revision: 'main@sha1:a' } as const;
export const memory = {
  isInstalling: false,
  installed: new Set(names),
  frozen: new Map<string, string>(),
  removed: [],
  locked: new Map<string, string>(),
  unfinished: [],
};
export const healthyCluster: ClusterFacts = {
  ...{ talosVersion, machines: machines(), kubernetes: { nodes, flux }, memory, keyProblems: [] },
  certificates: [{ name: 'client', daysLeft: 300, verdict: 'good' }],
};
