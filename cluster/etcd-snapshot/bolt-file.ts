import type { Fault } from '../../core/fault.ts';
import type { ReadableFile } from '../../core/ports.ts';
import { fnv1a } from './fnv1a.ts';
import { snapshotDamaged } from './snapshot-damaged.ts';

/** A bbolt database, the file format of etcd (go.etcd.io/bbolt, internal/common/meta.go). */
export interface BoltFile {
  readonly file: ReadableFile;
  readonly pageBytes: number;
  /** The number of pages, including free ones. */
  readonly pageCount: number;
  /** The root page of the bucket tree. */
  readonly rootPage: number;
  readonly damaged: (atBytes: number, reason: string) => Fault;
}

export const pageHeaderBytes = 16;
const magic = 0xed0c_daed;
const version = 2;
/** The length of the checksummed part. The checksum follows it. */
const checkedBytes = 56;

/**
 * Opens a database, requiring both meta pages to be valid. `name` appears in the fault `cluster/etcd-snapshot-damaged`.
 */
export async function openBolt(file: ReadableFile, name: string): Promise<BoltFile> {
  const damaged = (atBytes: number, reason: string) => snapshotDamaged({ name, atBytes, reason });
  const first = await readMeta(file, 0, damaged);
  const second = await readMeta(file, first.pageBytes, damaged);
  const { transaction: _, ...newest } = first.transaction > second.transaction ? first : second;
  return { file, damaged, ...newest };
}

/** Returns fewer bytes at the end of the file. */
export async function readBytes(file: ReadableFile, atBytes: number, lengthBytes: number): Promise<Buffer> {
  const { buffer, byteOffset, length } = await file.read(atBytes, lengthBytes);
  return Buffer.from(buffer, byteOffset, length);
}

async function readMeta(file: ReadableFile, pageAt: number, damaged: BoltFile['damaged']) {
  const at = pageAt + pageHeaderBytes;
  const meta = await readBytes(file, at, checkedBytes + 8);
  if (meta.length < checkedBytes + 8) throw damaged(file.sizeBytes, 'the file ends before the database header');
  if (meta.readUInt32LE(0) !== magic) throw damaged(at, 'the bbolt magic number is missing');
  if (meta.readUInt32LE(4) !== version)
    throw damaged(at + 4, `the format version is ${meta.readUInt32LE(4)}, not ${version}`);
  if (meta.readBigUInt64LE(checkedBytes) !== fnv1a(meta.subarray(0, checkedBytes)))
    throw damaged(at, 'the meta page checksum does not match');
  const pageBytes = meta.readUInt32LE(8);
  if (pageBytes < 512) throw damaged(at + 8, `the page size ${pageBytes} is invalid`);
  return {
    pageBytes,
    rootPage: Number(meta.readBigUInt64LE(16)),
    pageCount: Number(meta.readBigUInt64LE(40)),
    transaction: meta.readBigUInt64LE(48),
  };
}
