import type { KubeObject } from '../kube/kube-object.ts';
import type { FluxDeployment } from './flux-deployment.ts';
import { hostContainer, portLookup } from './flux-host-container.ts';
import { fluxNamespace } from './flux-objects.ts';
import type { PortPlan } from './flux-ports.ts';

/** The name of the merged Deployment and its ServiceAccount, and the `app` label of its pods. */
export const hostPodName = 'flux';

/**
 * A node without a CNI has the first taint. The second and third are added and removed by whatever sets up the network.
 */
const tolerations = [
  ...[
    'node.kubernetes.io/not-ready',
    'node.cloudprovider.kubernetes.io/uninitialized',
    'node.cilium.io/agent-not-ready',
    'node-role.kubernetes.io/control-plane',
  ].map((key) => ({ key, operator: 'Exists' })),
  // Leave an unreachable node after five minutes, like any other pod.
  { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 300 },
];

/**
 * Merges all controllers into one host-network pod. This is the only form that runs without a CNI: the controllers
 * reach the API through KubePrism and each other through loopback.
 */
export function hostPodOf(deployments: readonly FluxDeployment[], plan: PortPlan): KubeObject {
  const pods = deployments.map(({ metadata, spec }) => ({ controller: metadata.name, pod: spec.template.spec }));
  const portOf = portLookup(deployments, plan);
  const rebuilt = (from: 'containers' | 'initContainers') =>
    pods.flatMap(({ controller, pod }) =>
      (pod[from] ?? []).map((one) => hostContainer(one, controller, plan.get(one) ?? [], portOf)),
    );
  const labels = { ...sharedLabels(deployments), app: hostPodName };
  const initContainers = rebuilt('initContainers');
  const imagePullSecrets = unique(pods.flatMap(({ pod }) => pod.imagePullSecrets ?? []));
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: hostPodName, namespace: fluxNamespace, labels },
    spec: {
      replicas: 1,
      // Two pods cannot bind the same host ports.
      strategy: { type: 'Recreate' },
      selector: { matchLabels: { app: hostPodName } },
      template: {
        metadata: { labels },
        spec: {
          serviceAccountName: hostPodName,
          hostNetwork: true,
          // Cluster DNS needs the CNI. The node's resolver can resolve public names.
          dnsPolicy: 'Default',
          priorityClassName: 'system-cluster-critical',
          terminationGracePeriodSeconds: Math.max(...pods.map(({ pod }) => pod.terminationGracePeriodSeconds ?? 30)),
          securityContext: Object.assign({}, ...pods.map(({ pod }) => pod.securityContext)) as unknown,
          nodeSelector: Object.assign({}, ...pods.map(({ pod }) => pod.nodeSelector)) as unknown,
          tolerations: unique([...tolerations, ...pods.flatMap(({ pod }) => pod.tolerations ?? [])]),
          ...(imagePullSecrets.length === 0 ? {} : { imagePullSecrets }),
          ...(initContainers.length === 0 ? {} : { initContainers }),
          containers: rebuilt('containers'),
          volumes: pods.flatMap(({ controller, pod }) =>
            (pod.volumes ?? []).map((volume) => ({ ...volume, name: `${controller}-${volume.name}` })),
          ),
        },
      },
    },
  };
}

/** The labels that all controllers share, such as `app.kubernetes.io/part-of`. */
function sharedLabels(deployments: readonly FluxDeployment[]): Record<string, string> {
  const [first, ...others] = deployments.map(({ metadata }) => Object.entries(metadata.labels ?? {}));
  const rest = others.map((labels) => Object.fromEntries(labels));
  return Object.fromEntries((first ?? []).filter(([key, value]) => rest.every((labels) => labels[key] === value)));
}

const unique = <T>(list: readonly T[]): T[] => [...new Map(list.map((one) => [JSON.stringify(one), one])).values()];
