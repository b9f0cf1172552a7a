import type { KubeObject } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { cordonedNodes } from './cordon.ts';

const noKubernetes = defineFault<{ rack: string }>('agent/no-kubernetes', {
  kind: 'operator',
  exitCode: 3,
  title: ({ rack }) => `The Kubernetes API of ${rack} does not answer`,
  state: () =>
    'Nothing was changed: without it nobody can tell what runs, and no pods can be moved away from a machine.',
  remedy: () => 'Bring the control plane back first, then run the same command again.',
});

/** The nodes that an earlier run has emptied and not given back. Fault `agent/no-kubernetes`. */
export const askCordoned = ({ cluster, options }: OpenRack): Promise<readonly KubeObject[]> =>
  cluster
    .kube((client) => cordonedNodes(client, options.stop))
    .catch((cause: unknown) => {
      throw noKubernetes({ rack: options.rackFile.spec.name }, { cause });
    });
