import { createHash } from 'node:crypto';
import type { ReadableFile } from '../../core/ports.ts';
import { openBolt } from './bolt-file.ts';

/**
 * The snapshot that etcd would send of its file `member/snap/db`: the pages in use, without the room that was reserved behind them, and their
 * SHA-256. Fault `cluster/etcd-snapshot-damaged`.
 */
export async function* snapshotOfDatabase(
  file: ReadableFile,
  name: string,
): AsyncGenerator<Uint8Array, void, undefined> {
  const { pageBytes, pageCount, damaged } = await openBolt(file, name);
  if (file.sizeBytes < pageBytes * pageCount) throw damaged(file.sizeBytes, 'it ends before its last page');
  const hash = createHash('sha256');
  for await (const chunk of file.stream(0, pageBytes * pageCount)) {
    hash.update(chunk);
    yield chunk;
  }
  yield hash.digest();
}
