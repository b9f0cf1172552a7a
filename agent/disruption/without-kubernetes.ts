import { faultFrom } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { Proposal } from '../../rack/run/operate.ts';

/**
 * Whether an operation must go through the Kubernetes API. Machines can be removed without it, which matters most during
 * an outage, but that skips the drain. A timeout therefore counts as an outage only if no control plane can be serving.
 */
export async function isKubernetesReachable({ cluster, options }: OpenRack): Promise<boolean> {
  const signal = options.stop;
  const atVip = await cluster.kube((client) => client.readyz(signal)).catch(faultFrom);
  if (typeof atVip === 'boolean' || !atVip.isTimeout) return atVip === true;
  const timedOut: string[] = [];
  const mayServe = async (entry: MachineSpec) => {
    const ready = await cluster.kubeAt(entry, (client) => client.readyz(signal)).catch(faultFrom);
    if (typeof ready === 'boolean' || !ready.isTimeout) return ready === true;
    const etcd = await cluster.talos(entry, (client) => client.etcdStatus({ signal })).catch(faultFrom);
    if (!('isTimeout' in etcd)) return etcd.leader !== undefined;
    if (!etcd.isTimeout) return false;
    // An overloaded etcd is slow to report its status too, while a member without a leader still responds.
    const services = await cluster.talos(entry, (client) => client.services({ signal })).catch(faultFrom);
    if ('isTimeout' in services && services.isTimeout) timedOut.push(entry.name);
    return !('isTimeout' in services) && services.some(({ id, state }) => id === 'etcd' && state === 'Running');
  };
  const controlPlanes = options.rackFile.spec.machines.filter(({ role }) => role === 'controlplane');
  if ((await Promise.all(controlPlanes.map(mayServe))).includes(true)) return true;
  if (timedOut.length > 0) {
    const reason = `The Kubernetes API and Talos on ${timedOut.join(', ')} timed out, so Kubernetes is treated as down and no node is drained. If the cluster is only slow, run the same command with a longer --timeout.`;
    options.emit({ type: 'plan.doubted', reason });
  }
  return false;
}

/**
 * The outcome of a run that removed a machine. If Kubernetes was unreachable, the Node object still exists, and running
 * the same command later deletes it.
 */
export const removalOutcome = (
  { options }: OpenRack,
  { name, what, isKubeReachable }: { readonly name: string; readonly what: string; readonly isKubeReachable: boolean },
): Pick<Proposal<unknown>, 'done' | 'next'> =>
  isKubeReachable
    ? { done: what }
    : {
        done: `${what}. The Kubernetes API is unreachable, so Node ${name} still exists: run the same command again once the API is back`,
        next: options.resumeCommand,
      };
