import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { Proposal } from '../../rack/run/operate.ts';

/** Whether Kubernetes answers. A machine is taken out without it, too: that is needed most while it is down. */
export const isKubernetesThere = ({ cluster, options }: OpenRack): Promise<boolean> =>
  cluster.kube((client) => client.readyz(options.stop)).catch(() => false);

/** How a run ends that took a machine out; without Kubernetes that still lists its node, and the same command ends it later. */
export const endingOf = (
  { options }: OpenRack,
  { name, what, isKubeThere }: { readonly name: string; readonly what: string; readonly isKubeThere: boolean },
): Pick<Proposal<unknown>, 'done' | 'next'> =>
  isKubeThere
    ? { done: what }
    : {
        done: `${what}. Kubernetes does not answer, and still lists ${name}: run the same command again once it does`,
        next: options.resumeCommand,
      };
