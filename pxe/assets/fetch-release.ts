import { defineFault } from '../../core/fault.ts';
import { type AssetCache, hashOf } from './asset-cache.ts';
import { type DownloadPorts, download } from './download.ts';

/** A file of an upstream release, with the digest that this version of Rackwright expects. */
export interface ReleaseFile {
  readonly url: string;
  /** SHA-256, in lower-case hex. */
  readonly digest: string;
}

const releaseChanged = defineFault<ReleaseFile & { found: string }>('pxe/release-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ url, digest, found }) => `${url} has the SHA-256 ${found}, expected ${digest}`,
  state: () => 'The download was discarded, and nothing was started.',
  remedy: () => 'Check whether a proxy replaces downloads. Do not use the file.',
});

/** Returns the path of a release file in the cache, downloading it if needed. Faults: `pxe/release-changed`, those of `download`. */
export async function fetchRelease(file: ReleaseFile, cache: AssetCache, ports: DownloadPorts): Promise<string> {
  const path = cache.pathOf(file.digest);
  await cache.prepare();
  if ((await hashOf(ports.files, path))?.sha256 === file.digest) return path;
  const draft = cache.draftOf(file.digest);
  await download(file.url, draft, ports);
  const found = (await hashOf(ports.files, draft))?.sha256 ?? '';
  if (found !== file.digest) {
    await ports.largeFiles.remove(draft);
    throw releaseChanged({ ...file, found });
  }
  await cache.keep(draft, found);
  return path;
}
