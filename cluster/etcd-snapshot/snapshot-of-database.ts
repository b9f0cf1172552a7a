import { createHash } from 'node:crypto';
import type { ReadableFile } from '../../core/ports.ts';
import { openBolt } from './bolt-file.ts';

/**
 * Converts a `member/snap/db` file to the snapshot that etcd would send: the pages in use, without the preallocated
 * space, followed by their SHA-256. Fault `cluster/etcd-snapshot-damaged`.
 */
export async function* snapshotOfDatabase(
  file: ReadableFile,
  name: string,
): AsyncGenerator<Uint8Array, void, undefined> {
  const { pageBytes, pageCount, damaged } = await openBolt(file, name);
  if (file.sizeBytes < pageBytes * pageCount) throw damaged(file.sizeBytes, 'the file ends before its last page');
  const hash = createHash('sha256');
  for await (const chunk of file.stream(0, pageBytes * pageCount)) {
    hash.update(chunk);
    yield chunk;
  }
  yield hash.digest();
}
