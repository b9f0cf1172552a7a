import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';
import type { PlatformFacts } from '../platform-facts.ts';

const namespace = 'capi-operator-system';

/**
 * The version of Cluster API core and the kubeadm provider. An upgrade may skip at most three minor versions, and
 * Rackwright 0.1.0 installed 1.10.
 */
const version = 'v1.13.5';

const providersOf = ({ has }: PlatformFacts) =>
  [
    { kind: 'Core', name: 'cluster-api', version },
    { kind: 'Bootstrap', name: 'kubeadm', version },
    { kind: 'Bootstrap', name: 'talos', version: 'v0.6.12' },
    // The tag v0.19.0 has the metadata of v0.18.0, and the operator refuses a version that its metadata does not list.
    // v0.20.0 no longer serves v1alpha1, in which existing control planes are stored.
    ...(has('kamaji') ? [{ kind: 'ControlPlane', name: 'kamaji', version: 'v0.18.0' }] : []),
    ...(has('kubevirt') ? [{ kind: 'Infrastructure', name: 'kubevirt', version: 'v0.10.5' }] : []),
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
  kubernetes: { min: '1.32', max: '1.36' },
  note: 'Its operator downloads the providers from GitHub or from your mirror.',
  chart: {
    repository: 'https://kubernetes-sigs.github.io/cluster-api-operator',
    name: 'cluster-api-operator',
    version: '0.28.0',
    digest: '992d05cdc6a053688ce1edc711596aadff5eea7efa0024f42db90f0322de13ef',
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
    'registry.k8s.io/capi-operator/cluster-api-operator:v0.28.0',
    `registry.k8s.io/cluster-api/cluster-api-controller:${version}`,
    `registry.k8s.io/cluster-api/kubeadm-bootstrap-controller:${version}`,
    'ghcr.io/siderolabs/cluster-api-talos-controller:v0.6.12',
    'docker.io/clastix/cluster-api-control-plane-provider-kamaji:v0.18.0',
    'quay.io/capk/capk-manager:v0.10.5',
  ],
  isRetained: true,
};
