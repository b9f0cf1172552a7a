import { text } from 'node:stream/consumers';
import type { Files, LargeFiles } from '../../core/ports.ts';
import { type AssetCache, hashOf } from './asset-cache.ts';
import { assetChanged, bundleBroken, bundleMissing } from './asset-faults.ts';
import { type AssetLock, lockFileName, parseLock, renderLock } from './asset-lock.ts';
import { packTar, type TarMember } from './pack-tar.ts';
import { pin } from './pull-assets.ts';
import { unpackTar } from './unpack-tar.ts';

type BundlePorts = {
  readonly files: Pick<Files, 'open' | 'readText' | 'writeAtomically'>;
  readonly largeFiles: LargeFiles;
};

/** Size limit for the lock file inside a bundle. */
const lockLimitBytes = 1024 * 1024;

/**
 * Exports all pinned assets as a tar archive: the lock file first, then each asset named by its SHA-256. An existing
 * bundle is replaced only once the new one is complete. Fault `pxe/asset-missing`.
 */
export async function exportBundle(
  { path, lock, cache }: { path: string; lock: AssetLock; cache: AssetCache },
  { files, largeFiles }: BundlePorts,
): Promise<void> {
  const draft = `${path}.draft`;
  await largeFiles.remove(draft);
  const archive = await largeFiles.append(draft);
  try {
    for await (const chunk of packTar(membersOf(lock, cache, files))) await archive.write(chunk);
  } finally {
    await archive.close();
  }
  await largeFiles.rename(draft, path);
}

/**
 * Imports a bundle's assets into the cache and its pins into the lock file. Existing pins must match, and every asset
 * is verified by hash. Faults: `pxe/bundle-broken`, `pxe/asset-changed`, `pxe/lock-broken`.
 */
export async function importBundle(
  { path, lock, lockPath, cache }: { path: string; lock: AssetLock; lockPath: string; cache: AssetCache },
  { files, largeFiles }: BundlePorts,
): Promise<AssetLock> {
  const bundle = await files.open(path);
  if (bundle === undefined) throw bundleMissing({ path });
  await cache.prepare();
  try {
    let imported: AssetLock | undefined;
    const verified = new Set<string>();
    const members = unpackTar(bundle.stream(0, bundle.sizeBytes), (why) => bundleBroken({ path, why }));
    for await (const { name, sizeBytes, content } of members) {
      if (imported === undefined) {
        if (name !== lockFileName || sizeBytes > lockLimitBytes) {
          throw bundleBroken({ path, why: `its first entry is not ${lockFileName}` });
        }
        imported = parseLock(await text(content as AsyncIterable<Uint8Array>), path);
        ensurePinsMatch(imported, lock);
        continue;
      }
      const sha256 = /^sha256\/([0-9a-f]{64})$/.exec(name)?.[1];
      if (sha256 === undefined) throw bundleBroken({ path, why: `unexpected entry ${JSON.stringify(name)}` });
      const draft = cache.draftOf(`bundle_${sha256}`);
      await largeFiles.remove(draft);
      const file = await largeFiles.append(draft);
      try {
        for await (const chunk of content) await file.write(chunk);
      } finally {
        await file.close();
      }
      const found = await hashOf(files, draft);
      if (found?.sha256 !== sha256) {
        await largeFiles.remove(draft);
        throw bundleBroken({ path, why: `checksum mismatch for ${name}` });
      }
      await cache.keep(draft, sha256);
      verified.add(sha256);
    }
    const missing = Object.entries(imported ?? {}).find(([, { sha256 }]) => !verified.has(sha256));
    if (imported === undefined || missing !== undefined) {
      throw bundleBroken({ path, why: missing === undefined ? 'it is empty' : `${missing[0]} is missing` });
    }
    await pin(imported, lockPath, files);
    return imported;
  } finally {
    await bundle.close();
  }
}

function ensurePinsMatch(imported: AssetLock, lock: AssetLock): void {
  for (const [key, { sha256 }] of Object.entries(imported)) {
    const pinned = lock[key]?.sha256;
    if (pinned !== undefined && pinned !== sha256) throw assetChanged({ asset: key, pinned, found: sha256 });
  }
}

async function* membersOf(lock: AssetLock, cache: AssetCache, files: BundlePorts['files']): AsyncGenerator<TarMember> {
  const pins = new TextEncoder().encode(renderLock(lock));
  yield { name: lockFileName, sizeBytes: pins.length, content: [pins] };
  const contents = new Map(Object.entries(lock).map(([key, locked]) => [locked.sha256, { key, locked }]));
  for (const [sha256, { key, locked }] of contents) {
    const file = await files.open(await cache.require(key, locked));
    if (file === undefined) continue;
    try {
      yield { name: `sha256/${sha256}`, sizeBytes: file.sizeBytes, content: file.stream(0, file.sizeBytes) };
    } finally {
      await file.close();
    }
  }
}
