import { faultFrom } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../rack/access/cluster-access.ts';
import { findReadyApiServers } from '../power/reboot/bypass-vip.ts';
import { manualRecovery } from './cases/manual-recovery.ts';

/**
 * Prevents "nothing to recover" while the Kubernetes API is down. Each control plane is then queried at its own
 * address, to distinguish a lost VIP from API servers that are down. Fault `agent/recovered-by-hand`.
 */
export async function ensureKubernetes(
  { kube, kubeAt }: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
  controlPlanes: readonly MachineSpec[],
  signal: AbortSignal,
): Promise<void> {
  const atVip = await kube((client) => client.readyz(signal)).catch(faultFrom);
  if (atVip === true) return;
  const why = atVip === false ? 'it is not ready' : atVip.message;
  if (atVip !== false && ['kube/forbidden', 'kube/kubeconfig', 'installer/no-kubeconfig'].includes(atVip.code))
    throw manualRecovery({
      says: `Cannot access Kubernetes with the kubeconfig: ${why}`,
      remedy: 'Run rackwright kubeconfig to issue a new one; it does not contact any machine.',
    });
  const serving = (await findReadyApiServers({ kubeAt }, controlPlanes, signal)).map(({ name }) => name);
  throw manualRecovery(
    serving.length > 0
      ? {
          says: `The Kubernetes API responds on ${serving.join(', ')}, but not at the VIP: ${why}`,
          remedy:
            'After a crash the VIP takes a minute to fail over. If the problem persists, arping shows which host has it, and talosctl get addresses shows which control plane claims it.',
        }
      : {
          says: `No Kubernetes API server is ready: ${why}`,
          remedy: 'Run talosctl containers -k and talosctl logs -k on a control plane to find the cause.',
        },
  );
}
