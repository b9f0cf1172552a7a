import type { Files } from '../../core/ports.ts';
import { type Asset, type AssetSelection, assetsOf, assetUrl } from './asset.ts';
import { AssetCache, hashOf } from './asset-cache.ts';
import { assetChanged, assetMissing, assetUnusable, signatureInvalid } from './asset-faults.ts';
import { type AssetLock, extendLockFile, type LockedAsset, readLock } from './asset-lock.ts';
import { findSignatureProblem } from './authenticode.ts';
import { checkUki } from './check-uki.ts';
import { type DownloadPorts, download } from './download.ts';

export interface AssetConfig extends AssetSelection {
  readonly factory: string;
  /** Path of `rackwright.lock`. */
  readonly lockPath: string;
  readonly cache: AssetCache;
  /** The PEM certificate that UKIs must be signed with. If absent, signatures are not verified. */
  readonly certificate?: string;
}

/** The pin and cache state of one asset. */
export interface AssetState {
  readonly asset: Asset;
  readonly locked: LockedAsset | undefined;
  readonly isCached: boolean;
}

export interface PulledAsset {
  readonly key: string;
  /**
   * `present`: already cached. `fetched`: downloaded and matches its pin. `pinned`: downloaded for the first time and
   * added to the lock file.
   */
  readonly outcome: 'present' | 'fetched' | 'pinned';
  readonly sizeBytes: number;
}

/** Lists the assets that a rack needs, with their pin and cache state. Fault `pxe/lock-broken`. */
export async function listAssets(
  assetConfig: AssetConfig,
  files: Pick<Files, 'readText'>,
): Promise<readonly AssetState[]> {
  const lock = await readLock(files, assetConfig.lockPath);
  return Promise.all(
    assetsOf(assetConfig).map(async (asset) => {
      const locked = lock[asset.key];
      return { asset, locked, isCached: locked !== undefined && (await assetConfig.cache.has(locked)) };
    }),
  );
}

/**
 * Downloads missing assets into the cache and pins new ones. Cached assets cause no request. The lock file is written
 * only after an asset's size and SHA-256, and a UKI's content and signature, are verified. Faults: `pxe/asset-*`,
 * `pxe/signature-refused`, `pxe/lock-broken`.
 */
export async function pullAssets(
  assetConfig: AssetConfig,
  ports: DownloadPorts & { readonly files: Pick<Files, 'open' | 'readText' | 'writeAtomically'> },
  onDone: (pulled: PulledAsset) => void = () => undefined,
): Promise<readonly PulledAsset[]> {
  const { cache, factory, lockPath } = assetConfig;
  await cache.prepare();
  const done: PulledAsset[] = [];
  for (const { asset, locked, isCached } of await listAssets(assetConfig, ports.files)) {
    const { key } = asset;
    let outcome: PulledAsset['outcome'] = 'present';
    let sizeBytes = locked?.sizeBytes ?? 0;
    if (!isCached) {
      const draft = cache.draftOf(key);
      await download(assetUrl(factory, key), draft, ports);
      const found = await hashOf(ports.files, draft);
      if (found === undefined) throw assetMissing({ asset: key, path: draft });
      try {
        if (found.sizeBytes === 0) throw assetUnusable({ asset: key, why: 'it is empty' });
        if (locked !== undefined && locked.sha256 !== found.sha256) {
          throw assetChanged({ asset: key, pinned: locked.sha256, found: found.sha256 });
        }
        await checkAsset(asset, draft, assetConfig, ports.files);
      } catch (thrown) {
        await ports.largeFiles.remove(draft);
        throw thrown;
      }
      await cache.keep(draft, found.sha256);
      outcome = locked === undefined ? 'pinned' : 'fetched';
      ({ sizeBytes } = found);
      if (locked === undefined) await pin({ [key]: { ...found, from: factory } }, lockPath, ports.files);
    }
    const pulled = { key, outcome, sizeBytes };
    done.push(pulled);
    onDone(pulled);
  }
  return done;
}

/**
 * Verifies a rack's cached assets offline: the SHA-256 of each, and the content and signature of UKIs. Throws the first
 * fault found; see {@link pullAssets}.
 */
export async function verifyAssets(
  assetConfig: AssetConfig,
  files: Pick<Files, 'open' | 'readText'>,
): Promise<readonly PulledAsset[]> {
  const verified: PulledAsset[] = [];
  for (const { asset, locked } of await listAssets(assetConfig, files)) {
    const path = await assetConfig.cache.verify(asset.key, locked);
    await checkAsset(asset, path, assetConfig, files);
    verified.push({ key: asset.key, outcome: 'present', sizeBytes: locked?.sizeBytes ?? 0 });
  }
  return verified;
}

/** Rereads the lock file and adds these pins. */
export async function pin(
  more: AssetLock,
  lockPath: string,
  files: Pick<Files, 'readText' | 'writeAtomically'>,
): Promise<void> {
  await extendLockFile({ assets: more }, lockPath, files);
}

async function checkAsset(
  asset: Asset,
  path: string,
  assetConfig: AssetConfig,
  files: Pick<Files, 'open'>,
): Promise<void> {
  if (asset.kind !== 'uki') return;
  const file = await files.open(path);
  if (file === undefined) throw assetMissing({ asset: asset.key, path });
  try {
    const { image } = await checkUki(file, {
      asset: asset.key,
      version: assetConfig.version,
      architecture: asset.architecture,
    });
    if (assetConfig.certificate === undefined) return;
    const why = await findSignatureProblem(file, image, assetConfig.certificate);
    if (why !== undefined) throw signatureInvalid({ asset: asset.key, why });
  } finally {
    await file.close();
  }
}
