import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { Component } from '../catalog/component.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import { selectComponents } from '../catalog/select-components.ts';
import { chartReference, type Origins } from '../charts/chart-sources.ts';
import { digList, digText, type KubeObject } from '../kube/kube-object.ts';
import { offeredCharts } from '../services/service-kinds.ts';

/** Something that has to be in a mirror for a platform to be installed from it. */
export interface Artifact {
  readonly kind: 'image' | 'chart' | 'manifest' | 'provider';
  /** Where it has its home. */
  readonly reference: string;
  /** Where the cluster fetches it, and what its pin is called. Machines find the mirrors of images by themselves. */
  readonly from: string;
  /** `undefined` where its project names it by a tag only. */
  readonly digest?: string;
  readonly component: string;
}

/**
 * Everything that the platform of a rack file and its services are made of, each once, with the images in the manifest of `flux`.
 */
export function platformArtifacts(spec: RackSpec, flux: readonly KubeObject[]): readonly Artifact[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  const facts = platformFacts(spec, components);
  const containers = flux.flatMap((one) => digList(one, 'spec', 'template', 'spec', 'containers'));
  const providersOf = ({ id: component, providers }: Component) =>
    (providers?.(facts) ?? []).map(
      (reference): Artifact => ({
        kind: 'provider',
        reference,
        from: facts.mirror === undefined ? reference : `${facts.mirror.charts}/${reference}`,
        component,
      }),
    );
  const all = [
    ...imagesOf({ id: 'flux', images: containers.flatMap((one) => digText(one, 'image') ?? []) }),
    ...components.flatMap((one) => [...sourcesOf(one, facts), ...providersOf(one), ...imagesOf(one)]),
    ...offeredCharts(facts).flatMap(({ id: kind, images = [], charts = [] }) => {
      const id = `service/${kind}`;
      return [...charts.flatMap((chart) => sourcesOf({ id, chart }, facts)), ...imagesOf({ id, images })];
    }),
  ];
  return all.filter((one) => all.find(({ reference }) => reference === one.reference) === one);
}

function sourcesOf(one: Pick<Component, 'id' | 'chart' | 'manifest'>, { mirror }: Origins): Artifact[] {
  const { id: component, chart, manifest } = one;
  const found: Artifact[] = [];
  if (chart !== undefined) {
    const known = chart.digest === undefined ? {} : { digest: `sha256:${chart.digest}` };
    found.push({
      kind: 'chart',
      reference: chartReference(chart),
      from: chartReference(chart, mirror),
      ...known,
      component,
    });
  }
  if (manifest !== undefined) {
    const from = mirror?.manifests === undefined ? manifest.url : `${mirror.manifests}/${manifestName(one)}`;
    found.push({ kind: 'manifest', reference: manifest.url, from, component });
  }
  return found;
}

/** The file that a mirror has a manifest in: one a component. */
export const manifestName = ({ id, manifest }: Pick<Component, 'id' | 'manifest'>): string =>
  `${id}-${manifest?.version ?? ''}.yaml`;

const imagesOf = ({ id: component, images }: Pick<Component, 'id' | 'images'>): Artifact[] =>
  images.map((image) => {
    const [reference = image, digest] = image.split('@');
    return { kind: 'image', reference, from: reference, ...(digest === undefined ? {} : { digest }), component };
  });
