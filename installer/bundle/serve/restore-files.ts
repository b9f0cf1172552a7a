import { dirname } from 'node:path';
import type { Emit } from '../../../core/event.ts';
import type { Content } from '../../../core/oci-content.ts';
import { type CachePorts, extendLockFile, type LockFile, loaderNames, readLockFile } from '../../../pxe/index.ts';
import { BlobStore } from '../blob-store.ts';
import { findEntry } from '../content.ts';
import { asDownload } from '../create/fetch-need.ts';
import { fileNeeds } from '../needs/file-needs.ts';
import { lockPathOf, type RackPlace } from '../needs/list-needs.ts';

/**
 * Puts the UKIs, iPXE and the Flux manifest of a bundle where the boot server and later commands look for them, and its
 * pins into the lock file. Existing files and pins are left as they are.
 */
export async function restoreFiles(
  content: Content,
  locks: readonly LockFile[],
  place: RackPlace & { readonly emit: Emit },
  ports: CachePorts,
): Promise<void> {
  const { files, largeFiles } = ports;
  const own = await readLockFile(files, lockPathOf(place));
  const lock = [...locks, own].reduce((earlier, later) => ({
    assets: { ...earlier.assets, ...later.assets },
    digests: { ...earlier.digests, ...later.digests },
    talosImages: { ...earlier.talosImages, ...later.talosImages },
  }));
  const count = (one: LockFile) => Object.keys({ ...one.assets, ...one.digests, ...one.talosImages }).length;
  if (count(lock) > count(own)) await extendLockFile(lock, lockPathOf(place), files);

  const store = new BlobStore(place.cacheDirectory, ports);
  await store.cache.prepare();
  const loaders = loaderNames().map((name) => ({ name, path: `${store.cache.loaderDirectory}/${name}` }));
  const needs = fileNeeds({ spec: place.rackFile.spec, directory: place.directory, cache: store.cache, lock, loaders });
  for (const { name, origin } of needs) {
    const file = findEntry(content.entries, name)?.blobs.at(-1);
    if (file === undefined || !content.has(file.digest)) continue;
    const bytes = content.stream(file.digest, 0, file.size);
    if (origin.type === 'factory' && !(await store.has(file))) await store.download(file, () => asDownload(bytes));
    if (origin.type !== 'local' || (await files.open(origin.path).then((found) => found?.close().then(() => true))))
      continue;
    const draft = `${origin.path}.partial`;
    await files.makeDirectory(dirname(origin.path), 0o755);
    await largeFiles.remove(draft);
    const written = await largeFiles.append(draft);
    try {
      for await (const chunk of bytes) await written.write(chunk);
    } finally {
      await written.close();
    }
    await largeFiles.rename(draft, origin.path);
    place.emit({ type: 'file.written', path: origin.path, what: 'A file from the bundle' });
  }
}
