import { pageHeaderBytes } from './bolt-file.ts';

/** One page of a B+ tree (go.etcd.io/bbolt, internal/common/page.go). */
export type BoltPage =
  | { readonly kind: 'branch'; readonly children: readonly number[] }
  | { readonly kind: 'leaf'; readonly entries: readonly BoltEntry[] };

export interface BoltEntry {
  readonly key: Buffer;
  readonly value: Buffer;
  /** The value points to the root of a bucket, or holds the whole bucket inline. */
  readonly isBucket: boolean;
}

const elementBytes = 16;
const branchFlag = 0x01;
const leafFlag = 0x02;

/** Returns `undefined` if the bytes are not a branch or leaf page, or an offset is out of bounds. */
export function decodeBoltPage(bytes: Buffer): BoltPage | undefined {
  if (bytes.length < pageHeaderBytes) return undefined;
  const flags = bytes.readUInt16LE(8);
  const count = bytes.readUInt16LE(10);
  if (pageHeaderBytes + count * elementBytes > bytes.length) return undefined;
  const places = Array.from({ length: count }, (_, index) => pageHeaderBytes + index * elementBytes);
  if (flags === branchFlag && count > 0)
    return { kind: 'branch', children: places.map((at) => Number(bytes.readBigUInt64LE(at + 8))) };
  if (flags !== leafFlag) return undefined;
  const entries: BoltEntry[] = [];
  for (const at of places) {
    const keyAt = at + bytes.readUInt32LE(at + 4);
    const valueAt = keyAt + bytes.readUInt32LE(at + 8);
    const end = valueAt + bytes.readUInt32LE(at + 12);
    if (end > bytes.length) return undefined;
    const isBucket = (bytes.readUInt32LE(at) & 1) === 1;
    entries.push({ key: bytes.subarray(keyAt, valueAt), value: bytes.subarray(valueAt, end), isBucket });
  }
  return { kind: 'leaf', entries };
}
