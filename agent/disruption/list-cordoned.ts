import type { KubeObject } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { cordonedNodes } from './cordon.ts';

const kubernetesUnreachable = defineFault<{ rack: string }>('agent/no-kubernetes', {
  kind: 'operator',
  exitCode: 3,
  title: ({ rack }) => `The Kubernetes API of ${rack} is unreachable`,
  state: () => 'Nothing was changed: without the API, Rackwright cannot see what is running or drain a node.',
  remedy: () => 'Restore the control plane first, then run the same command again.',
});

/** Lists the nodes that an earlier run cordoned and did not uncordon. Fault `agent/no-kubernetes`. */
export const listCordoned = ({ cluster, options }: OpenRack): Promise<readonly KubeObject[]> =>
  cluster
    .kube((client) => cordonedNodes(client, options.stop))
    .catch((cause: unknown) => {
      throw kubernetesUnreachable({ rack: options.rackFile.spec.name }, { cause });
    });
