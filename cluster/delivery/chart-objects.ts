import type { PlatformSettings } from '../../core/rack-spec/keys/platform.ts';
import type { Chart, Component, HelmValues } from '../catalog/component.ts';
import { fluxNamespace } from '../flux/flux-objects.ts';
import type { KubeObject } from '../kube/kube-object.ts';

type Mirror = PlatformSettings['source'];

interface Released extends Pick<Component, 'id' | 'namespace' | 'minutes'> {
  /** What Helm calls it; `id` when left out. */
  readonly releaseName?: string;
  /** A cluster other than this one: the Secret with its kubeconfig, and the namespace of that, in which the release has to lie. */
  readonly within?: { readonly kubeconfig: string; readonly namespace: string };
}

/**
 * The source and the release of a chart, for Flux 2.8 and newer. A release that fails is tried again as it is: nothing is
 * uninstalled in between.
 */
export function chartObjects(component: Released, chart: Chart, values: HelmValues, mirror: Mirror): KubeObject[] {
  const { id, releaseName = id, namespace, minutes = 10, within } = component;
  const target = namespace?.name ?? fluxNamespace;
  const crds = chart.skipsDefinitions ? 'Skip' : 'CreateReplace';
  const retry = { strategy: { name: 'RetryOnFailure', retryInterval: '30s' }, crds };
  const { source, reference } = chartSource(id, chart, mirror, within !== undefined);
  return [
    source,
    {
      apiVersion: 'helm.toolkit.fluxcd.io/v2',
      kind: 'HelmRelease',
      metadata: { name: id, namespace: within?.namespace ?? fluxNamespace },
      spec: {
        interval: '10m',
        timeout: `${minutes}m`,
        releaseName,
        targetNamespace: target,
        storageNamespace: target,
        ...(within === undefined ? {} : { kubeConfig: { secretRef: { name: within.kubeconfig } } }),
        ...reference,
        install: retry,
        upgrade: retry,
        values,
      },
    },
  ];
}

function chartSource(id: string, { repository, name, version, folder }: Chart, mirror: Mirror, isElsewhere: boolean) {
  const metadata = { name: id, namespace: fluxNamespace };
  const at = { name: id, ...(isElsewhere ? { namespace: fluxNamespace } : {}) };
  const registry = mirror?.charts ?? repository;
  if (folder !== undefined && mirror === undefined) {
    return {
      source: {
        apiVersion: 'source.toolkit.fluxcd.io/v1',
        kind: 'GitRepository',
        metadata,
        spec: { interval: '1h', url: repository, ref: { tag: version } },
      },
      reference: { chart: { spec: { chart: `./${folder}`, sourceRef: { kind: 'GitRepository', ...at } } } },
    };
  }
  if (!registry.startsWith('oci://')) {
    return {
      source: {
        apiVersion: 'source.toolkit.fluxcd.io/v1',
        kind: 'HelmRepository',
        metadata,
        spec: { interval: '1h', url: registry },
      },
      reference: { chart: { spec: { chart: name, version, sourceRef: { kind: 'HelmRepository', ...at } } } },
    };
  }
  return {
    source: {
      apiVersion: 'source.toolkit.fluxcd.io/v1',
      kind: 'OCIRepository',
      metadata,
      spec: {
        interval: '1h',
        url: `${registry}/${name}`,
        ref: { tag: version.replaceAll('+', '_') },
        layerSelector: { mediaType: 'application/vnd.cncf.helm.chart.content.v1.tar+gzip', operation: 'copy' },
        ...(mirror?.insecure ? { insecure: true } : {}),
        ...(mirror?.caSecret === undefined ? {} : { certSecretRef: { name: mirror.caSecret } }),
        ...(mirror?.secret === undefined ? {} : { secretRef: { name: mirror.secret } }),
      },
    },
    reference: { chartRef: { kind: 'OCIRepository', ...at } },
  };
}
