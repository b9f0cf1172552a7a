import { faultFrom } from '../../../core/fault.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { readTalosNodeHealth } from '../../../talos/index.ts';

interface ApiDeps {
  readonly spec: Pick<RackSpec, 'machines'>;
  readonly cluster: Pick<ClusterAccess, 'talos'>;
}

/**
 * Requires another API server to be ready before a control plane goes down. A node can be Ready, with a healthy etcd
 * member, while its API server is crashing. Returns no gate for a worker, or for the only control plane, whose outage
 * `etcd-majority` handles.
 */
export function apiAvailabilityGates({ name, role }: MachineSpec, { spec, cluster }: ApiDeps): readonly Gate[] {
  const others = role === 'worker' ? [] : spec.machines.filter((one) => one.role === role && one.name !== name);
  const problemOf = (entry: MachineSpec, signal: AbortSignal) =>
    cluster
      .talos(entry, (client) => readTalosNodeHealth(client, { signal }))
      .then(({ staticPods }) => {
        const server = staticPods.find((pod) => pod.name === 'kube-system/kube-apiserver');
        return server === undefined ? 'has no kube-apiserver pod' : server.problem;
      })
      .catch((thrown: unknown) => faultFrom(thrown).message);
  const gate: Gate = {
    id: 'api-survives',
    title: 'Another API server is ready while a control plane is down',
    hint: 'Run kubectl -n kube-system describe pod kube-apiserver-NODE to see why it is not ready.',
    async check(_found, signal) {
      const problems = await Promise.all(others.map((entry) => problemOf(entry, signal)));
      if (problems.includes(undefined)) return pass;
      return wait(`no other API server is ready: ${others.map((one, at) => `${one.name} ${problems[at]}`).join('; ')}`);
    },
  };
  return others.length === 0 ? [] : [gate];
}
