import { fieldManager } from '../kube/kube-client.ts';
import { dig, digList, type KubeObject } from '../kube/kube-object.ts';
import { type FluxDeployment, fluxManifestUnusable, parseFluxDeployment } from './flux-deployment.ts';
import { hostPodName, hostPodOf } from './flux-host-pod.ts';
import { fluxNamespace } from './flux-objects.ts';
import { type PortPlan, planPorts, portRoles } from './flux-ports.ts';

export interface FluxManifestOptions {
  /** `none` means that Flux runs before the CNI, which it will install. */
  readonly cni: 'none' | 'flannel';
  readonly dnsDomain: string;
  /** Flux will install a platform, which implies Flux 2.8 or newer. */
  readonly hasPlatform?: boolean;
}

/**
 * Adapts a Flux release manifest to this cluster. With a CNI, only the cluster DNS domain and the kustomize-controller
 * flags change. Without one, all controllers, known or not, are merged into one host-network pod with one
 * ServiceAccount that replaces theirs in every binding. Services of ports that now listen only on loopback are dropped.
 * NetworkPolicies are kept, but do not apply to a host-network pod. Fault `flux/manifest-unusable`.
 */
export function adaptFluxManifest(
  objects: readonly KubeObject[],
  { cni, dnsDomain, hasPlatform = false }: FluxManifestOptions,
): KubeObject[] {
  const flags = [overrideManagerFlag, ...(hasPlatform ? [cancelHealthCheckFlag] : [])];
  const inDomain = objects.map((object) =>
    object.kind === 'Deployment' ? withKustomizeFlags(withDomain(object, dnsDomain), flags) : object,
  );
  if (cni === 'flannel') return inDomain;

  const deployments = inDomain.filter(isController).map(parseFluxDeployment);
  if (deployments.length === 0) throw fluxManifestUnusable({ why: `it has no Deployment in ${fluxNamespace}` });
  const plan = planPorts(deployments);
  const accounts = new Set(deployments.map(({ spec }) => spec.template.spec.serviceAccountName ?? 'default'));
  const others = inDomain
    .filter((object) => !isController(object) && !isAccountOf(object, accounts))
    .flatMap((object): KubeObject[] => {
      if (object.kind === 'Namespace' && object.metadata.name === fluxNamespace) return [privileged(object)];
      if (object.kind === 'ClusterRoleBinding' || object.kind === 'RoleBinding')
        return [withSharedAccount(object, accounts)];
      if (object.kind === 'Service') return retargetService(object, deployments, plan);
      return [object];
    });
  const hasQuota = others.some((object) => object.kind === 'ResourceQuota');
  return [...others, ...(hasQuota ? [] : [criticalPods]), account, hostPodOf(deployments, plan)];
}

const account: KubeObject = {
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: { name: hostPodName, namespace: fluxNamespace, labels: { 'app.kubernetes.io/part-of': 'flux' } },
};

/** Outside kube-system, pods with a critical priority class need a ResourceQuota scoped to that class. */
const criticalPods: KubeObject = {
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  metadata: { name: 'critical-pods', namespace: fluxNamespace, labels: { 'app.kubernetes.io/part-of': 'flux' } },
  spec: {
    hard: { pods: '1000' },
    scopeSelector: {
      matchExpressions: [
        { operator: 'In', scopeName: 'PriorityClass', values: ['system-node-critical', 'system-cluster-critical'] },
      ],
    },
  },
};

const isController = ({ kind, metadata }: KubeObject) => kind === 'Deployment' && metadata.namespace === fluxNamespace;

const isAccountOf = ({ kind, metadata }: KubeObject, accounts: ReadonlySet<string>) =>
  kind === 'ServiceAccount' && metadata.namespace === fluxNamespace && accounts.has(metadata.name);

/** Replaces the default cluster domain, which occurs only in a Deployment's arguments. */
function withDomain(object: KubeObject, domain: string): KubeObject {
  const inText = (value: unknown): unknown =>
    typeof value === 'string' ? value.replaceAll('.svc.cluster.local', `.svc.${domain}`) : value;
  return JSON.parse(JSON.stringify(object), (_, value) => inText(value)) as KubeObject;
}

/**
 * Makes the repository the only owner of objects that `up` applied first. Otherwise a field removed from the repository
 * would remain (kustomize-controller, `--override-manager`).
 */
const overrideManagerFlag = `--override-manager=${fieldManager}`;

/** Otherwise a revision that fixes a layer is not applied until the broken one has used up its ten-minute timeout. */
const cancelHealthCheckFlag = '--feature-gates=CancelHealthCheckOnNewRevision=true';

function withKustomizeFlags(deployment: KubeObject, flags: readonly string[]): KubeObject {
  if (deployment.metadata.name !== 'kustomize-controller') return deployment;
  const copy = structuredClone(deployment);
  for (const container of digList(copy, 'spec', 'template', 'spec', 'containers') as { args?: string[] }[]) {
    container.args = [...(container.args ?? []), ...flags];
  }
  return copy;
}

/** Labels the namespace as privileged. Talos defaults to `baseline`, which forbids the host network. */
function privileged(namespace: KubeObject): KubeObject {
  const level = Object.fromEntries(
    ['enforce', 'warn', 'audit'].map((mode) => [`pod-security.kubernetes.io/${mode}`, 'privileged']),
  );
  const { metadata } = namespace;
  return { ...namespace, metadata: { ...metadata, labels: { ...metadata.labels, ...level } } };
}

/** Replaces the controllers' ServiceAccounts in a binding with the shared one. */
function withSharedAccount(binding: KubeObject, accounts: ReadonlySet<string>): KubeObject {
  const isReplaced = (subject: unknown) =>
    dig(subject, 'kind') === 'ServiceAccount' &&
    dig(subject, 'namespace') === fluxNamespace &&
    accounts.has(String(dig(subject, 'name')));
  const subjects = digList(binding, 'subjects');
  const remaining = subjects.filter((subject) => !isReplaced(subject));
  if (remaining.length === subjects.length) return binding;
  return {
    ...binding,
    subjects: [...remaining, { kind: 'ServiceAccount', name: hostPodName, namespace: fluxNamespace }],
  };
}

/** Points a controller's Service at the shared pod, keeping only exposed ports. Drops the Service if none remain. */
function retargetService(service: KubeObject, deployments: readonly FluxDeployment[], plan: PortPlan): KubeObject[] {
  const selector = Object.entries((dig(service, 'spec', 'selector') ?? {}) as Record<string, string>);
  const target = deployments.find(({ spec }) => {
    const labels = spec.template.metadata?.labels ?? {};
    return selector.length > 0 && selector.every(([key, value]) => labels[key] === value);
  });
  if (service.metadata.namespace !== fluxNamespace || target === undefined) return [service];
  const hostPorts = target.spec.template.spec.containers.flatMap((container) => plan.get(container) ?? []);
  const ports = digList(service, 'spec', 'ports').flatMap((port) => {
    const wanted = dig(port, 'targetPort') ?? dig(port, 'port');
    const at = hostPorts.find(({ original }) => original.name === wanted || original.number === wanted);
    if (at === undefined || (at.role !== undefined && !portRoles[at.role].open)) return [];
    return [{ ...(port as object), targetPort: at.number }];
  });
  if (ports.length === 0) return [];
  return [{ ...service, spec: { ...(service['spec'] as object), selector: { app: hostPodName }, ports } }];
}
