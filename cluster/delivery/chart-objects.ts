import type { Chart, Component, HelmValues } from '../catalog/component.ts';
import { chartSources, type Origins } from '../charts/chart-sources.ts';
import { pinnedImages } from '../charts/pins.ts';
import { fluxNamespace } from '../flux/flux-objects.ts';
import type { KubeObject } from '../kube/kube-object.ts';

interface ReleaseOptions extends Pick<Component, 'id' | 'namespace' | 'minutes' | 'images'> {
  /** The Helm release name. Defaults to `id`. */
  readonly releaseName?: string;
  /** For a remote cluster: its kubeconfig Secret and that Secret's namespace, where the HelmRelease must also be. */
  readonly within?: { readonly kubeconfig: string; readonly namespace: string };
}

/**
 * The source and HelmRelease of a chart, for Flux 2.8 and newer. A failed release is retried in place, without an
 * uninstall.
 */
export function chartObjects(
  component: ReleaseOptions,
  chart: Chart,
  values: HelmValues,
  origins: Origins,
): KubeObject[] {
  const { id, releaseName = id, namespace, minutes = 10, within } = component;
  const target = namespace?.name ?? fluxNamespace;
  const crds = chart.skipsDefinitions ? 'Skip' : 'CreateReplace';
  const retry = { strategy: { name: 'RetryOnFailure', retryInterval: '30s' }, crds };
  const { kind, sources } = chartSources(id, chart, origins);
  const images = pinnedImages(component.images, origins.pins);
  return [
    ...sources,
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
        // Always `chartRef`, never `chart`: a release cannot have both, and a manager that takes it over cannot remove
        // one while setting the other.
        chartRef: { kind, name: id, ...(within === undefined ? {} : { namespace: fluxNamespace }) },
        install: retry,
        upgrade: retry,
        values,
        ...(images.length === 0 ? {} : { postRenderers: [{ kustomize: { images } }] }),
      },
    },
  ];
}
