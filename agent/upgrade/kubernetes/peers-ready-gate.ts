import { podState } from '../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { KubernetesComponent } from './kubernetes-component.ts';

/**
 * Requires a component to be ready on the other control planes while it restarts on one, so that it stays available.
 * Each API server is queried at its own address.
 */
export const peersReadyGate = (
  part: KubernetesComponent,
  others: readonly MachineSpec[],
  { kube, kubeAt }: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
): Gate => ({
  id: `other-${part}`,
  title: `${part} is ready on all other control planes`,
  hint: `Run kubectl -n kube-system describe pod ${part}-NODE to see why it is not ready.`,
  async check(_found, signal) {
    const isReady = (entry: MachineSpec): Promise<boolean> => {
      if (part === 'kube-apiserver') return kubeAt(entry, (client) => client.readyz(signal));
      return kube(async (client) => {
        const pod = await client.get('v1', 'Pod', `${part}-${entry.name}`, 'kube-system', signal);
        return pod !== undefined && podState(pod).problem === undefined;
      });
    };
    const ready = await Promise.all(others.map(isReady));
    const notReady = others.filter((_, at) => !ready[at]).map(({ name }) => name);
    return notReady.length === 0 ? pass : wait(`${part} on ${notReady.join(', ')} is not ready`);
  },
});
