import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { Proposal } from '../../rack/run/operate.ts';

/** Whether the Kubernetes API is ready. Machines can be removed without it, which matters most during an outage. */
export const isKubernetesThere = ({ cluster, options }: OpenRack): Promise<boolean> =>
  cluster.kube((client) => client.readyz(options.stop)).catch(() => false);

/**
 * The outcome of a run that removed a machine. If Kubernetes was unreachable, the Node object still exists, and running
 * the same command later deletes it.
 */
export const endingOf = (
  { options }: OpenRack,
  { name, what, isKubeThere }: { readonly name: string; readonly what: string; readonly isKubeThere: boolean },
): Pick<Proposal<unknown>, 'done' | 'next'> =>
  isKubeThere
    ? { done: what }
    : {
        done: `${what}. The Kubernetes API is unreachable, so Node ${name} still exists: run the same command again once the API is back`,
        next: options.resumeCommand,
      };
