import { faultFrom } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../rack/access/cluster-access.ts';
import { findServing } from '../power/reboot/beside-vip.ts';
import { byHand } from './cases/by-hand.ts';

/**
 * Nobody is told that all is well while Kubernetes is away. Each control plane is asked at its own address then, which tells a lost shared
 * address from API servers that are down. Fault `agent/recovered-by-hand`.
 */
export async function ensureKubernetes(
  { kube, kubeAt }: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
  controlPlanes: readonly MachineSpec[],
  signal: AbortSignal,
): Promise<void> {
  const shared = await kube((client) => client.readyz(signal)).catch(faultFrom);
  if (shared === true) return;
  const why = shared === false ? 'it is not ready' : shared.message;
  if (shared !== false && ['kube/forbidden', 'kube/kubeconfig', 'installer/no-kubeconfig'].includes(shared.code))
    throw byHand({
      says: `The kubeconfig does not open Kubernetes: ${why}`,
      remedy: 'rackwright kubeconfig makes a new one, without asking a machine.',
    });
  const serving = (await findServing({ kubeAt }, controlPlanes, signal)).map(({ name }) => name);
  throw byHand(
    serving.length > 0
      ? {
          says: `Kubernetes answers on ${serving.join(', ')}, and not at its shared address: ${why}`,
          remedy:
            'After a crash the address takes a minute to move. If it stays so, arping tells who has it, and talosctl get addresses which control plane thinks it has.',
        }
      : {
          says: `No API server of Kubernetes is ready: ${why}`,
          remedy: 'talosctl containers -k and talosctl logs -k on a control plane tell why.',
        },
  );
}
