import { gunzipSync } from 'node:zlib';

const blockBytes = 512;

/**
 * Extracts the kubeconfig from the archive that Talos sends: a gzipped POSIX ustar with one file. Talos does not
 * terminate the tar, so padding and end blocks are missing and strict readers reject it. Returns `undefined` if the
 * archive is invalid.
 */
export function extractKubeconfig(archive: Uint8Array): string | undefined {
  const tar = inflate(archive);
  if (tar === undefined || tar.length < blockBytes) return undefined;
  // The `size` field: 12 bytes at offset 124, octal, terminated by NUL or space.
  const size = /^[0-7]+/.exec(tar.toString('latin1', 124, 136).trimStart());
  if (size === null) return undefined;
  const end = blockBytes + Number.parseInt(size[0], 8);
  return end > tar.length ? undefined : tar.toString('utf8', blockBytes, end);
}

/** Limits decompression. A kubeconfig is only a few kilobytes. */
const maxBytes = 4 * 1024 * 1024;

function inflate(archive: Uint8Array): Buffer | undefined {
  try {
    return gunzipSync(archive, { maxOutputLength: maxBytes });
  } catch {
    return undefined;
  }
}
