import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';
import type { PlatformFacts } from '../platform-facts.ts';

const namespace = 'capi-operator-system';

/** The version of Cluster API core and the kubeadm provider. */
const version = 'v1.10.1';

const providersOf = ({ has }: PlatformFacts) =>
  [
    { kind: 'Core', name: 'cluster-api', version },
    { kind: 'Bootstrap', name: 'kubeadm', version },
    { kind: 'Bootstrap', name: 'talos', version: 'v0.6.12' },
    // The tag v0.19.0 has the metadata of v0.18.0, and the operator refuses a version that its metadata does not list.
    ...(has('kamaji') ? [{ kind: 'ControlPlane', name: 'kamaji', version: 'v0.18.0' }] : []),
    ...(has('kubevirt') ? [{ kind: 'Infrastructure', name: 'kubevirt', version: 'v0.1.10' }] : []),
  ].map((one) => ({ ...one, artifact: `provider-${one.name}:${one.version}` }));

function providerObjects(facts: PlatformFacts): KubeObject[] {
  const registry = facts.mirror?.charts.replace('oci://', facts.mirror.insecure ? 'http://' : '');
  const secret = facts.mirror?.secret;
  return providersOf(facts).map(({ kind, name, version, artifact }) => ({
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

export const clusterApi: Component = {
  id: 'cluster-api',
  title: 'Cluster API',
  purpose: 'manages tenant clusters, with providers for kubeadm, Talos, Kamaji and KubeVirt',
  license: 'Apache-2.0',
  note: 'Its operator downloads the providers from GitHub or from your mirror.',
  chart: {
    repository: 'https://kubernetes-sigs.github.io/cluster-api-operator',
    name: 'cluster-api-operator',
    version: '0.19.0',
    digest: 'fa7f955239d7a4ed2d71844d4af9b3faffd801c8a4686b793eabee61f0a9cd3a',
  },
  namespace: { name: namespace },
  config: providerObjects,
  providers: (facts) => providersOf(facts).map(({ artifact }) => artifact),
  ready: ['Core', 'Bootstrap', 'ControlPlane', 'Infrastructure'].map((kind) => ({
    apiVersion: 'operator.cluster.x-k8s.io/v1alpha2',
    kind: `${kind}Provider`,
    condition: 'Ready',
  })),
  needs: ['cert-manager'],
  after: ['kamaji', 'kubevirt'],
  images: [
    'registry.k8s.io/capi-operator/cluster-api-operator:v0.19.0',
    `registry.k8s.io/cluster-api/cluster-api-controller:${version}`,
    `registry.k8s.io/cluster-api/kubeadm-bootstrap-controller:${version}`,
    'ghcr.io/siderolabs/cluster-api-talos-controller:v0.6.12',
    'docker.io/clastix/cluster-api-control-plane-provider-kamaji:v0.18.0',
    'quay.io/capk/capk-manager:v0.1.10',
  ],
  isRetained: true,
};
