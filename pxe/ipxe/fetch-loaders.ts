import { gunzipSync } from 'node:zlib';
import { extract } from 'tar-stream';
import type { Files } from '../../core/ports.ts';
import type { AssetCache } from '../assets/asset-cache.ts';
import type { DownloadPorts } from '../assets/download.ts';
import { fetchRelease, type ReleaseFile } from '../assets/fetch-release.ts';

export const ipxeRelease: ReleaseFile = {
  url: 'https://github.com/ipxe/ipxe/releases/download/v2.0.0/ipxeboot.tar.gz',
  digest: '01a526d4cc791fc30362259c609d6c506cc64a7bdff51b9a5eb788354e17eee1',
};

/** The name in the boot-file table for each file of the release. The 32-bit BIOS build runs on every x86 machine. */
const loaderOf: ReadonlyMap<string, string> = new Map([
  ['ipxeboot/i386/undionly.kpxe', 'undionly.kpxe'],
  ['ipxeboot/x86_64/snponly.efi', 'snponly.efi'],
  ['ipxeboot/arm64/snponly.efi', 'snponly-arm64.efi'],
]);

/** Downloads an iPXE release and unpacks its loaders into the cache's loader directory. Faults: see `fetchRelease`. */
export async function fetchLoaders(
  release: ReleaseFile,
  cache: AssetCache,
  ports: DownloadPorts & { readonly files: Pick<Files, 'makeDirectory'> },
): Promise<void> {
  const file = await ports.files.open(await fetchRelease(release, cache, ports));
  if (file === undefined) return;
  const compressed = await file.read(0, file.sizeBytes);
  await file.close();
  await ports.files.makeDirectory(cache.loaderDirectory, 0o755);
  const archive = extract();
  archive.end(gunzipSync(compressed));
  for await (const entry of archive) {
    const name = loaderOf.get(entry.header.name);
    if (name === undefined) {
      entry.resume();
      continue;
    }
    const bytes = Buffer.concat(await Array.fromAsync(entry as AsyncIterable<Uint8Array>));
    await ports.files.writeAtomically(`${cache.loaderDirectory}/${name}`, bytes, 0o644);
  }
}
