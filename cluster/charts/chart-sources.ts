import type { Chart } from '../catalog/component.ts';
import type { PlatformFacts } from '../catalog/platform-facts.ts';
import { fluxNamespace } from '../flux/flux-objects.ts';
import type { KubeObject } from '../kube/kube-object.ts';

export const chartMediaType = 'application/vnd.cncf.helm.chart.content.v1.tar+gzip';

export type Origins = Pick<PlatformFacts, 'mirror' | 'pins'>;

/** The reference from which a chart is fetched: upstream or the mirror. */
export const chartReference = ({ repository, name, version }: Chart, mirror?: Origins['mirror']): string =>
  `${mirror?.charts ?? repository}/${name}:${version}`;

/** Returns the Flux sources of a chart, all named `id`, and the kind that the HelmRelease refers to. */
export function chartSources(id: string, chart: Chart, { mirror, pins }: Origins) {
  const { repository, name, version, folder, commit } = chart;
  const source = (kind: string, spec: object): KubeObject => ({
    apiVersion: 'source.toolkit.fluxcd.io/v1',
    kind,
    metadata: { name: id, namespace: fluxNamespace },
    spec: { interval: '1h', ...spec },
  });
  const registry = mirror?.charts ?? repository;
  if (registry.startsWith('oci://')) {
    const digest = pins.get(chartReference(chart, mirror));
    const inRegistry = source('OCIRepository', {
      url: `${registry}/${name}`,
      ref: { tag: version.replaceAll('+', '_'), ...(digest === undefined ? {} : { digest }) },
      layerSelector: { mediaType: chartMediaType, operation: 'copy' },
      ...(mirror?.insecure ? { insecure: true } : {}),
      ...(mirror?.caSecret === undefined ? {} : { certSecretRef: { name: mirror.caSecret } }),
      ...(mirror?.secret === undefined ? {} : { secretRef: { name: mirror.secret } }),
    });
    return { kind: inRegistry.kind, sources: [inRegistry] };
  }
  // A chart in git may have the same version at every tag, so reconcile by revision.
  const inGit = { chart: `./${folder ?? ''}`, reconcileStrategy: 'Revision' };
  const [home, inHome] =
    folder === undefined
      ? [source('HelmRepository', { url: repository }), { chart: name, version }]
      : [
          source('GitRepository', { url: repository, ref: commit === undefined ? { tag: version } : { commit } }),
          inGit,
        ];
  const packed = source('HelmChart', { ...inHome, sourceRef: { kind: home.kind, name: id } });
  return { kind: packed.kind, sources: [home, packed] };
}
