import type { Clock } from '../../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { millis } from '../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { resourceKinds, talosUnreachable } from '../../../talos/index.ts';
import { members, talosVersion } from './healthy-cluster.ts';

/** The true state of a cluster, and how late each of its responses is. */
export interface SlowCluster {
  /** Returns the delay in milliseconds for a request such as `cp-1 etcdStatus` or `kubernetes list`. */
  readonly delayOf: (request: string) => number;
  /** Machines that refuse connections, and whose nodes are not Ready. */
  readonly dead?: readonly string[];
  /** Control planes whose etcd is not running. */
  readonly stopped?: readonly string[];
  /** Control planes whose etcd cannot reach the other members. */
  readonly cutOff?: readonly string[];
}

/** Builds the inputs of `readClusterFacts` for three control planes and a worker. No request honors its signal. */
export function slowCluster(
  { delayOf, dead = [], stopped = [], cutOff = [] }: SlowCluster,
  clock: Pick<Clock, 'sleep'>,
): { readonly spec: RackSpec; readonly cluster: Pick<ClusterAccess, 'talos' | 'kube'> } {
  const machines = [
    ...members.map(({ hostname }) => ({ name: hostname, role: 'controlplane', address: hostname })),
    { name: 'node-1', role: 'worker', address: 'node-1' },
  ];
  const late =
    (request: string, respond: (...args: unknown[]) => unknown) =>
    async (...args: unknown[]) => {
      const delay = delayOf(request);
      if (delay > 0) await clock.sleep(millis(delay));
      return respond(...args);
    };
  const talosOf = ({ name }: MachineSpec) => {
    const call = (method: string, respond: (kind?: unknown) => unknown) =>
      late(`${name} ${method}`, (kind) => {
        if (dead.includes(name)) throw talosUnreachable({ at: name, call: method, reason: 'ECONNREFUSED' });
        return respond(kind);
      });
    const status = { stage: 'running', status: { ready: true, unmetConditions: [] } };
    return {
      cosiList: call('cosiList', (kind) => [
        { spec: kind === resourceKinds.versions ? { version: talosVersion } : status },
      ]),
      services: call('services', () => [{ id: 'etcd', state: stopped.includes(name) ? 'Waiting' : 'Running' }]),
      etcdMembers: call('etcdMembers', () => members),
      etcdStatus: call('etcdStatus', () => {
        if (stopped.includes(name))
          throw talosUnreachable({ at: name, call: 'EtcdStatus', reason: 'deadline exceeded' }, { isTimeout: true });
        const memberId = members.find(({ hostname }) => hostname === name)?.id;
        return { memberId, leader: cutOff.includes(name) ? undefined : 1n, errors: [] };
      }),
    };
  };
  const withReady = (kind: unknown, name: unknown, status: string) => ({
    ...{ kind, metadata: { name, generation: 1 } },
    status: { observedGeneration: 1, conditions: [{ type: 'Ready', status, observedGeneration: 1 }] },
  });
  const nodes = machines.map(({ name }) => withReady('Node', name, dead.includes(name) ? 'Unknown' : 'True'));
  const kube = {
    list: late('kubernetes list', (_, kind) => (kind === 'Node' ? nodes : [])),
    get: late('kubernetes get', (_, kind, name) =>
      /Repository|Kustomization/.test(String(kind)) ? withReady(kind, name, 'True') : undefined,
    ),
  };
  const source = { kind: 'GitRepository', url: 'https://git.example/rack', ref: { branch: 'main' }, path: '.' };
  return {
    spec: { machines, flux: { source } } as unknown as RackSpec,
    cluster: { talos: (entry, use) => use(talosOf(entry) as never), kube: (use) => use(kube as never) },
  };
}
