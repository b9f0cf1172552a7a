import { resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import { allTalosOf } from '../../../core/rack-spec/talos-of.ts';
import { plural } from '../../../core/values/plural.ts';
import {
  AssetCache,
  type AssetState,
  emptySchematic,
  exportBundle,
  findLoaders,
  importBundle,
  listAssets,
  pullAssets,
  readLock,
  registerSchematic,
  verifyAssets,
} from '../../../pxe/index.ts';
import { certificateMissing } from '../../../rack/boots/fetch-boot-assets.ts';
import { type RackAssets, rackAssets } from '../../../rack/index.ts';
import { renderSchematic, type Schematic, schematicId } from '../../../talos/index.ts';
import { renderDocument, renderTable } from '../../../ui/index.ts';
import { plainStyleOf, printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface AssetFlags {
  readonly factory?: string;
  readonly certificate?: string;
  readonly arch?: readonly string[];
  readonly cache?: string;
  readonly ipxe?: string;
  readonly dryRun?: boolean;
  readonly output?: 'table' | 'wide' | 'json' | 'yaml' | 'name';
}

async function loadRackAssets(
  path: string,
  flags: AssetFlags,
  world: World,
): Promise<RackAssets & { readonly machineSchematics: readonly Schematic[] }> {
  const { rackFile, directory, cacheDirectory } = await loadRack(path, {}, world);
  const { spec } = rackFile;
  const typed = flags.certificate === undefined ? undefined : resolve(world.workingDirectory, flags.certificate);
  const kept = spec.boot.assets?.certificate;
  const certificatePath = typed ?? (kept === undefined ? undefined : resolve(directory, kept));
  const certificate = certificatePath === undefined ? undefined : await readCertificate(certificatePath, world);
  const folder = flags.cache === undefined ? cacheDirectory : resolve(world.workingDirectory, flags.cache);
  const cache = new AssetCache(folder, world);
  const { site, schematicText } = rackAssets({ spec, directory, cache, certificate });
  const architectures = (['amd64', 'arm64'] as const).filter((one) => flags.arch?.includes(one));
  const inline = allTalosOf(spec)
    .slice(1)
    .flatMap(({ talos }) => (typeof talos.schematic === 'object' ? [talos.schematic as Schematic] : []));
  return {
    schematicText,
    machineSchematics: inline,
    site: {
      ...site,
      ...(flags.arch === undefined ? {} : { architectures }),
      ...(flags.factory === undefined ? {} : { factory: flags.factory }),
    },
  };
}

async function readCertificate(path: string, { files }: World): Promise<string> {
  const text = await files.readText(path);
  if (text === undefined) throw certificateMissing({ path });
  return text;
}

export const pullImages = (path: string, flags: AssetFlags, world: World) =>
  reportFaults(world, () => pull(path, flags, world));

async function pull(path: string, flags: AssetFlags, world: World): Promise<ExitCode> {
  const { site, schematicText, machineSchematics } = await loadRackAssets(path, flags, world);
  // Machines boot the rack's image, but the factory must also know the schematics of their own installers.
  for (const schematic of flags.dryRun === true ? [] : machineSchematics) {
    const registration = { factory: site.factory, id: schematicId(schematic), text: renderSchematic(schematic) };
    await registerSchematic(registration, world.openHttp, AbortSignal.timeout(60_000));
  }
  const missing = (await listAssets(site, world.files)).filter(({ isCached }) => !isCached);
  if (missing.length === 0) {
    printLines(world, ['All boot assets are cached.']);
    return 0;
  }
  printLines(world, [
    `Downloading from ${site.factory} to ${site.cache.directory}:`,
    ...missing.map(
      ({ asset, locked }) => `  ${asset.key} ${locked === undefined ? '(will be pinned after download)' : '(pinned)'}`,
    ),
  ]);
  if (flags.dryRun === true) return 2;
  const interrupt = new AbortController();
  const removeHandler = world.onInterrupt(() => interrupt.abort());
  try {
    const id = site.schematic;
    if (schematicText !== undefined && id !== emptySchematic) {
      await registerSchematic({ factory: site.factory, id, text: schematicText }, world.openHttp, interrupt.signal);
    }
    await pullAssets(site, { ...world, signal: interrupt.signal }, ({ key, outcome, sizeBytes }) => {
      if (outcome !== 'present') printLines(world, [`${key} ${outcome}, ${sizeBytes} bytes`]);
    });
    return 0;
  } finally {
    removeHandler();
  }
}

export const listImages = (path: string, flags: AssetFlags, world: World) =>
  reportFaults(world, () => list(path, flags, world));

async function list(path: string, flags: AssetFlags, world: World): Promise<ExitCode> {
  const { site } = await loadRackAssets(path, flags, world);
  const states = await listAssets(site, world.files);
  const loaders = await findLoaders(world.files, flags.ipxe);
  if (flags.output === 'name') {
    world.out.write(states.map(({ asset }) => `${asset.key}\n`).join(''));
    return 0;
  }
  if (flags.output === 'json' || flags.output === 'yaml') {
    const items = states.map(({ asset, locked, isCached }) => ({ ...asset, ...locked, isCached }));
    const value = { apiVersion: 'rackwright.dev/v1alpha1', kind: 'AssetList', items, loaders };
    world.out.write(await renderDocument(value, flags.output));
    return 0;
  }
  const isWide = flags.output === 'wide';
  const rows = states.map((state) => [
    isWide ? state.asset.key : (state.asset.key.split('/').at(-1) ?? ''),
    site.version,
    state.locked === undefined ? 'not pinned' : state.locked.sha256.slice(0, isWide ? 64 : 12),
    cacheStatus(state),
  ]);
  printLines(world, renderTable(['IMAGE', 'TALOS', 'SHA-256', 'CACHE'], rows, plainStyleOf(world)));
  if (loaders.length > 0) {
    const found = loaders.map(({ name, path: at, version = '?', features }) => [
      name,
      version,
      features.join(' ') || '?',
      at,
    ]);
    printLines(world, ['', ...renderTable(['IPXE', 'VERSION', 'FEATURES', 'PATH'], found, plainStyleOf(world))]);
  }
  return 0;
}

const cacheStatus = ({ isCached, locked }: AssetState) => (isCached ? `${locked?.sizeBytes ?? 0} bytes` : 'missing');

export const verifyImages = (path: string, flags: AssetFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { site } = await loadRackAssets(path, flags, world);
    for (const { key } of await verifyAssets(site, world.files)) printLines(world, [`${key} matches its pin`]);
    return 0;
  });

export const exportImages = (path: string, bundle: string, flags: AssetFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { site } = await loadRackAssets(path, flags, world);
    const lock = await readLock(world.files, site.lockPath);
    // A bundle must be complete, because the site that imports it cannot download what is missing.
    for (const { asset } of await listAssets(site, world.files)) await site.cache.require(asset.key, lock[asset.key]);
    await exportBundle({ path: resolve(world.workingDirectory, bundle), lock, cache: site.cache }, world);
    printLines(world, [`Exported ${plural(Object.keys(lock).length, 'pinned image')} to ${bundle}`]);
    world.err.write('This file has only boot images. rackwright bundle create also includes all images and charts.\n');
    return 0;
  });

export const importImages = (path: string, bundle: string, flags: AssetFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { site } = await loadRackAssets(path, flags, world);
    const { lockPath, cache } = site;
    const lock = await readLock(world.files, lockPath);
    const from = resolve(world.workingDirectory, bundle);
    const imported = await importBundle({ path: from, lock, lockPath, cache }, world);
    printLines(world, [`Imported and pinned ${plural(Object.keys(imported).length, 'image')} from ${bundle}`]);
    return 0;
  });
