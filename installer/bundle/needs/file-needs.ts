import { resolve } from 'node:path';
import { ownRegistry } from '../../../core/rack-spec/air-gap.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type AssetCache, assetsOf, assetUrl, type LockFile } from '../../../pxe/index.ts';
import { rackAssets } from '../../../rack/index.ts';
import type { Need } from './need.ts';

/** The start of the names of files that only the operator's computer uses. */
export const localFilePrefix = `${ownRegistry}/local/`;

export interface FileNeedsOptions {
  readonly spec: RackSpec;
  readonly directory: string;
  readonly cache: AssetCache;
  readonly lock: LockFile;
  /** The path of each iPXE binary, by name. */
  readonly loaders: readonly { readonly name: string; readonly path: string }[];
}

/** Lists the files that the boot server and the hand-off read: UKIs, iPXE and the Flux manifest. */
export function fileNeeds({ spec, directory, cache, lock, loaders }: FileNeedsOptions): Need[] {
  const local = (name: string, reference: string, component: string): Need => ({
    kind: 'file',
    name: `${localFilePrefix}${name}`,
    reference,
    component,
    origin: { type: 'local', path: resolve(directory, reference) },
  });
  const { site } = rackAssets({ spec, directory, cache });
  const fromFactory = (spec.boot.assets === undefined ? [] : assetsOf(site)).map(({ key }): Need => {
    const pinned = lock.assets[key];
    return {
      kind: 'file',
      name: `${localFilePrefix}${key}:latest`,
      reference: assetUrl(site.factory, key),
      digest: pinned && `sha256:${pinned.sha256}`,
      component: 'boot',
      origin: { type: 'factory', key },
    };
  });
  return [
    ...fromFactory,
    ...Object.entries(spec.boot.uki).flatMap(([architecture, path]) =>
      path === undefined ? [] : local(`uki-${architecture}.efi:${spec.talos.version}`, path, 'boot'),
    ),
    ...loaders.map(({ name, path }) => local(`ipxe/${name}:latest`, path, 'ipxe')),
    ...(spec.flux === undefined ? [] : [local('flux-install.yaml:latest', spec.flux.manifest, 'flux')]),
  ];
}
