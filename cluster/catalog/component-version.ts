import type { Chart, Component, Manifest } from './component.ts';

/** The version of a component: that of its chart, or else of its manifest. Gates have none. */
export const versionOf = ({ chart, manifest }: Component): string | undefined => (chart ?? manifest)?.version;

/**
 * The component at another version. The catalog's digests and support data do not apply to that version. Image tags
 * that follow the component's version are changed with it.
 */
export function withVersion(component: Component, version: string | undefined): Component {
  const current = versionOf(component);
  if (version === undefined || current === undefined || version === current) return component;
  const { kubernetes: _range, endOfLife: _date, ...rest } = component;
  const { chart, manifest, images, atVersion } = component;
  const retag = (text: string) => text.replaceAll(bare(current), bare(version));
  return {
    ...rest,
    ...(chart === undefined ? {} : { chart: chartAt(chart, version) }),
    ...(chart === undefined && manifest !== undefined ? { manifest: manifestAt(manifest, version, retag) } : {}),
    images: images.map((image) => (retag(image) === image ? image : retag(image).replace(/@.*/, ''))),
    ...atVersion?.(version),
  };
}

const bare = (version: string) => version.replace(/^v/, '');

const chartAt = ({ digest: _digest, commit: _commit, ...chart }: Chart, version: string): Chart => ({
  ...chart,
  version,
});

/** A URL that names a commit gets the release tag instead. */
const manifestAt = ({ url, changes }: Manifest, version: string, retag: (text: string) => string): Manifest => ({
  url: retag(url).replace(/[0-9a-f]{40}/, `v${bare(version)}`),
  version,
  ...(changes === undefined
    ? {}
    : {
        changes: { ...changes, images: (changes.images ?? []).map((one) => ({ ...one, newTag: retag(one.newTag) })) },
      }),
});
