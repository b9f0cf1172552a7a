import { podState } from '../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { KubernetesPart } from './kubernetes-part.ts';

/**
 * While one control plane starts a part anew the others have theirs, so that somebody goes on with its work. Each API server is asked at its own
 * address.
 */
export const othersGate = (
  part: KubernetesPart,
  others: readonly MachineSpec[],
  { kube, kubeAt }: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
): Gate => ({
  id: `other-${part}`,
  title: `${part} is ready on all other control planes`,
  hint: 'It is a pod in kube-system, named for its control plane: kubectl describe pod tells why it is not ready.',
  async check(_found, signal) {
    const isReady = (entry: MachineSpec): Promise<boolean> => {
      if (part === 'kube-apiserver') return kubeAt(entry, (client) => client.readyz(signal));
      return kube(async (client) => {
        const pod = await client.get('v1', 'Pod', `${part}-${entry.name}`, 'kube-system', signal);
        return pod !== undefined && podState(pod).problem === undefined;
      });
    };
    const ready = await Promise.all(others.map(isReady));
    const away = others.filter((_, at) => !ready[at]).map(({ name }) => name);
    return away.length === 0 ? pass : wait(`${part} of ${away.join(', ')} is not ready`);
  },
});
