import { join } from 'node:path';
import type { Files } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isoOf, usesVirtualMedia } from '../../core/rack-spec/virtual-media.ts';
import {
  type AssetCache,
  type AssetConfig,
  assetsOf,
  type CommandLines,
  listAssets,
  lockFileName,
  publicFactory,
  readLock,
  type Ukis,
} from '../../pxe/index.ts';
import { renderSchematic, type Schematic, schematicId } from '../../talos/index.ts';

export interface RackAssets {
  readonly site: AssetConfig;
  /** The schematic to register with the factory. Absent if the rack file only gives its ID. */
  readonly schematicText: string | undefined;
}

export interface RackAssetsOptions {
  readonly spec: Pick<RackSpec, 'talos' | 'boot'> & Partial<Pick<RackSpec, 'machines'>>;
  /** The rack file's directory, which also holds the lock file. */
  readonly directory: string;
  readonly cache: AssetCache;
  /** The PEM certificate that UKIs must be signed with. */
  readonly certificate?: string | undefined;
}

const architectures = ['amd64', 'arm64'] as const;

/** Derives a rack's Image Factory assets from its spec, with the lock file and cache locations. */
export function rackAssets({
  spec: { talos, boot, machines = [] },
  directory,
  cache,
  certificate,
}: RackAssetsOptions): RackAssets {
  // Keys omitted in the rack file are also omitted from the schematic.
  const schematic = typeof talos.schematic === 'string' ? talos.schematic : ((talos.schematic ?? {}) as Schematic);
  const { factory = publicFactory } = talos;
  const isos = machines.filter((one) => usesVirtualMedia({ boot }, one)).map((one) => isoOf({ boot }, one));
  const isoArchitectures = isos.flatMap((iso) => (iso !== undefined && 'asset' in iso ? iso.asset : []));
  return {
    site: {
      schematic: typeof schematic === 'string' ? schematic : schematicId(schematic),
      version: talos.version,
      architectures: boot.assets?.architectures ?? architectures.filter((one) => boot.uki[one] !== undefined),
      ...(isoArchitectures.length === 0 ? {} : { isoArchitectures }),
      secureBoot: talos.secureBoot === true,
      factory: factory.includes('://') ? factory : `https://${factory}`,
      lockPath: join(directory, lockFileName),
      cache,
      ...(certificate === undefined ? {} : { certificate }),
    },
    schematicText: typeof schematic === 'string' ? undefined : renderSchematic(schematic),
  };
}

/**
 * Returns the cached UKIs after verifying each against its pin. Works offline. Faults `pxe/asset-missing`,
 * `pxe/asset-changed`, `pxe/lock-broken`.
 */
export async function pinnedUkis({ site }: RackAssets, files: Pick<Files, 'readText' | 'open'>): Promise<Ukis> {
  const lock = await readLock(files, site.lockPath);
  const ukis = assetsOf(site).filter(({ kind }) => kind === 'uki');
  const found = await Promise.all(
    ukis.map(async ({ architecture, key }) => [architecture, await site.cache.verify(key, lock[key])] as const),
  );
  return Object.fromEntries(found);
}

/**
 * Returns the factory's pinned and cached kernel command lines, for machines that load kernel and initrd separately.
 * Faults `pxe/asset-changed`, `pxe/lock-broken`.
 */
export async function pinnedCommandLines(
  { site }: RackAssets,
  files: Pick<Files, 'readText' | 'open'>,
): Promise<CommandLines> {
  const found: [string, string][] = [];
  for (const { asset, locked, isCached } of await listAssets(site, files)) {
    // The UKI embeds a command line, so a missing file does not prevent booting.
    if (asset.kind !== 'command-line' || !isCached) continue;
    const text = await files.readText(await site.cache.verify(asset.key, locked));
    if (text !== undefined && text.trim() !== '') found.push([asset.architecture, text.trim()]);
  }
  return Object.fromEntries(found);
}
