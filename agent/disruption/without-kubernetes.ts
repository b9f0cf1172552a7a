import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { Proposal } from '../../rack/run/operate.ts';

/** Whether the Kubernetes API is ready. Machines can be removed without it, which matters most during an outage. */
export const isKubernetesReachable = ({ cluster, options }: OpenRack): Promise<boolean> =>
  cluster.kube((client) => client.readyz(options.stop)).catch(() => false);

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
