import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { Chart, Component, Manifest } from '../catalog/component.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import { releasedImages } from '../catalog/released-images.ts';
import { selectComponents } from '../catalog/select-components.ts';
import { chartReference, type Origins } from '../charts/chart-sources.ts';
import { digList, digText, type KubeObject } from '../kube/kube-object.ts';
import { offeredCharts } from '../services/service-kinds.ts';

/** An artifact that a mirror must hold for the platform to be installed from it. */
export interface Artifact {
  readonly kind: 'image' | 'chart' | 'manifest' | 'provider';
  /** Its upstream reference. */
  readonly reference: string;
  /** The reference that the cluster fetches, and the key of its pin. Machines resolve image mirrors themselves. */
  readonly from: string;
  /** The released digest, if the catalog has it: `sha256:…`, or `sha1:…` for a git commit. */
  readonly digest?: string;
  /** The cluster fetches it by digest, so it needs no pin. */
  readonly isFetchedByDigest?: true;
  /** For a chart in git: its folder. */
  readonly folder?: string;
  /** For a provider: the URLs of its files, by the name that its operator expects. */
  readonly files?: Readonly<Record<string, string>>;
  readonly component: string;
}

/** Lists every artifact of the platform and its services once, including the images in the `flux` manifest. */
export function platformArtifacts(spec: RackSpec, flux: readonly KubeObject[]): readonly Artifact[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  const facts = platformFacts(spec, components);
  const containers = flux.flatMap((one) => digList(one, 'spec', 'template', 'spec', 'containers'));
  const providersOf = ({ id: component, providers }: Component) =>
    (providers?.(facts) ?? []).map(
      ({ reference, files }): Artifact => ({
        kind: 'provider',
        reference,
        files,
        from: facts.mirror === undefined ? reference : `${facts.mirror.charts}/${reference}`,
        component,
      }),
    );
  const filesOf = ({ id: component, files }: Component) =>
    (files?.(facts) ?? []).map(({ url: reference, name }): Artifact => {
      const base = facts.mirror?.manifests;
      return { kind: 'manifest', reference, from: base === undefined ? reference : `${base}/${name}`, component };
    });
  const all = [
    ...imagesOf({ id: 'flux', images: containers.flatMap((one) => digText(one, 'image') ?? []) }),
    ...components.flatMap((one) => [...sourcesOf(one, facts), ...filesOf(one), ...providersOf(one), ...imagesOf(one)]),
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
    const [reference, from] = [chartReference(chart), chartReference(chart, mirror)];
    const inGit = chart.folder === undefined ? {} : { folder: chart.folder };
    found.push({ kind: 'chart', reference, from, ...digestOf(chart, from === reference), ...inGit, component });
  }
  if (manifest !== undefined) {
    const reference = manifest.url;
    const from = mirror?.manifests === undefined ? reference : `${mirror.manifests}/${manifestName(one)}`;
    found.push({ kind: 'manifest', reference, from, ...digestOf(manifest, from === reference), component });
  }
  return found;
}

function digestOf(
  { digest, commit }: Chart | Manifest,
  isUpstream: boolean,
): Pick<Artifact, 'digest' | 'isFetchedByDigest'> {
  if (commit !== undefined) return { digest: `sha1:${commit}`, ...(isUpstream ? { isFetchedByDigest: true } : {}) };
  return digest === undefined ? {} : { digest: `sha256:${digest}` };
}

/** The file name of a component's manifest in a mirror. */
export const manifestName = ({ id, manifest }: Pick<Component, 'id' | 'manifest'>): string =>
  `${id}-${manifest?.version ?? ''}.yaml`;

const imagesOf = ({ id: component, images }: Pick<Component, 'id' | 'images'>): Artifact[] =>
  images.map((image) => {
    const [reference = image, digest] = image.split('@');
    const named = { kind: 'image', reference, from: reference, component } as const;
    if (digest !== undefined) return { ...named, digest, isFetchedByDigest: true };
    const released = releasedImages[reference];
    return released === undefined ? named : { ...named, digest: `sha256:${released}` };
  });
