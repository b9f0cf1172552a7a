import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';
import type { PlatformFacts } from '../platform-facts.ts';

const namespace = 'capi-operator-system';

interface Versions {
  readonly operator: string;
  /** Cluster API core and the kubeadm provider. */
  readonly core: string;
  readonly kubevirt: string;
}

/** What Rackwright 0.1.0 installed. Its operator, 0.19.0, cannot run a newer core. */
const earlier = { operator: '0.19.0', core: 'v1.10.1', kubevirt: 'v0.1.10' };

/** An upgrade of the core may advance by at most three minor versions. */
const current = { operator: '0.28.0', core: 'v1.13.5', kubevirt: 'v0.10.5' };

const providersOf = ({ has }: PlatformFacts, { core: version, kubevirt }: Versions) =>
  [
    { kind: 'Core', name: 'cluster-api', version },
    { kind: 'Bootstrap', name: 'kubeadm', version },
    { kind: 'Bootstrap', name: 'talos', version: 'v0.6.12' },
    // The tag v0.19.0 has the metadata of v0.18.0, and the operator refuses a version that its metadata does not list.
    // v0.20.0 no longer serves v1alpha1, in which existing control planes are stored.
    ...(has('kamaji') ? [{ kind: 'ControlPlane', name: 'kamaji', version: 'v0.18.0' }] : []),
    ...(has('kubevirt') ? [{ kind: 'Infrastructure', name: 'kubevirt', version: kubevirt }] : []),
  ].map((one) => ({ ...one, artifact: `provider-${one.name}:${one.version}` }));

/** The GitHub repositories of the providers that are not part of Cluster API itself. */
const repositories: Readonly<Record<string, string>> = {
  talos: 'siderolabs/cluster-api-bootstrap-provider-talos',
  kamaji: 'clastix/cluster-api-control-plane-provider-kamaji',
  kubevirt: 'kubernetes-sigs/cluster-api-provider-kubevirt',
};

function releaseFilesOf({ kind, name, version }: ReturnType<typeof providersOf>[number]): Record<string, string> {
  const release = `https://github.com/${repositories[name] ?? 'kubernetes-sigs/cluster-api'}/releases/download/${version}`;
  const type = kind.replace('ControlPlane', 'control-plane').toLowerCase();
  return { 'components.yaml': `${release}/${type}-components.yaml`, 'metadata.yaml': `${release}/metadata.yaml` };
}

function providerObjects(facts: PlatformFacts, versions: Versions): KubeObject[] {
  const registry = facts.mirror?.charts.replace('oci://', facts.mirror.insecure ? 'http://' : '');
  const secret = facts.mirror?.secret;
  return providersOf(facts, versions).map(({ kind, name, version, artifact }) => ({
    apiVersion: 'operator.cluster.x-k8s.io/v1alpha2',
    kind: `${kind}Provider`,
    // Kamaji and KubeVirt keep running when they are removed from the platform, and their clusters need the providers.
    metadata: { name, namespace, annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } },
    spec: {
      version,
      ...(registry === undefined ? {} : { fetchConfig: { oci: `${registry}/${artifact}` } }),
      ...(secret === undefined ? {} : { configSecret: { name: secret, namespace: 'flux-system' } }),
    },
  }));
}

const partsAt = (versions: Versions): Pick<Component, 'config' | 'providers' | 'images'> => ({
  config: (facts) => providerObjects(facts, versions),
  providers: (facts) =>
    providersOf(facts, versions).map((one) => ({ reference: one.artifact, files: releaseFilesOf(one) })),
  images: [
    `registry.k8s.io/capi-operator/cluster-api-operator:v${versions.operator}`,
    `registry.k8s.io/cluster-api/cluster-api-controller:${versions.core}`,
    `registry.k8s.io/cluster-api/kubeadm-bootstrap-controller:${versions.core}`,
    'ghcr.io/siderolabs/cluster-api-talos-controller:v0.6.12',
    'docker.io/clastix/cluster-api-control-plane-provider-kamaji:v0.18.0',
    `quay.io/capk/capk-manager:${versions.kubevirt}`,
  ],
});

export const clusterApi: Component = {
  id: 'cluster-api',
  title: 'Cluster API',
  purpose: 'manages tenant clusters, with providers for kubeadm, Talos, Kamaji and KubeVirt',
  license: 'Apache-2.0',
  kubernetes: { min: '1.32', max: '1.36' },
  note: 'Its operator downloads the providers from GitHub or from your mirror.',
  chart: {
    repository: 'https://kubernetes-sigs.github.io/cluster-api-operator',
    name: 'cluster-api-operator',
    version: current.operator,
    digest: '992d05cdc6a053688ce1edc711596aadff5eea7efa0024f42db90f0322de13ef',
  },
  namespace: { name: namespace },
  ...partsAt(current),
  atVersion: (operator) => partsAt(operator === earlier.operator ? earlier : { ...current, operator }),
  ready: ['Core', 'Bootstrap', 'ControlPlane', 'Infrastructure'].map((kind) => ({
    apiVersion: 'operator.cluster.x-k8s.io/v1alpha2',
    kind: `${kind}Provider`,
    condition: 'Ready',
  })),
  needs: ['cert-manager'],
  after: ['kamaji', 'kubevirt'],
  isRetained: true,
};
