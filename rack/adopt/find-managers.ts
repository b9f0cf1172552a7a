import { digList, digText, type KubeObject } from '../../cluster/index.ts';
import type { KubernetesObjects } from './read-kubernetes.ts';
import type { LiveMachine } from './survey.ts';

/** Other software in the cluster, by display name. */
export interface OtherSoftware {
  /** Upgrades or configures the nodes, and would compete with Rackwright. */
  readonly nodeManagers: readonly string[];
  /** CNIs and GitOps controllers. */
  readonly addOns: readonly string[];
}

/** Recognized by image, because release names and namespaces vary. */
const managerImages = { tuppr: /\/tuppr[:@]/, 'system-upgrade-controller': /\/system-upgrade-controller[:@]/ };

const addOnImages = {
  Cilium: /\/cilium[:@]/,
  Calico: /\/calico\/node[:@]/,
  'Kube-OVN': /\/kube-?ovn[:@]/,
  Flannel: /\/flannel[:@]/,
  Flux: /\/(source|kustomize|helm)-controller[:@]/,
  'Argo CD': /\/argocd[:@]/,
};

export function findOtherSoftware(
  machines: readonly Pick<LiveMachine, 'facts' | 'schematicText'>[],
  { nodes, workloads }: KubernetesObjects = { nodes: [], workloads: [] },
): OtherSoftware {
  const images = workloads.flatMap(imagesOf);
  const running = (table: Readonly<Record<string, RegExp>>) =>
    Object.entries(table).flatMap(([name, pattern]) => (images.some((image) => pattern.test(`/${image}`)) ? name : []));
  const hasOmni = machines.some(
    ({ facts, schematicText }) => facts.hasSideroLink || schematicText?.includes('siderolink.api='),
  );
  const hasClusterApi = nodes.some(({ metadata }) => metadata.annotations?.['cluster.x-k8s.io/machine'] !== undefined);
  return {
    nodeManagers: [...running(managerImages), ...(hasOmni ? ['Omni'] : []), ...(hasClusterApi ? ['Cluster API'] : [])],
    addOns: running(addOnImages),
  };
}

const imagesOf = (workload: KubeObject): string[] =>
  digList(workload, 'spec', 'template', 'spec', 'containers').flatMap((container) => digText(container, 'image') ?? []);
