import { createHash } from 'node:crypto';
import { status } from '@grpc/grpc-js';
import { Refusal } from '../api/talos-call.ts';
import type { EtcdCluster, EtcdMember } from './sim-etcd.ts';

const pageBytes = 4096;
const pageHeaderBytes = 16;
const pages = 14;
/** The first free page. The simulator stores the cluster ID in it. */
const firstFree = 4;

export const databaseBytes = pages * pageBytes;
export const usedBytes = firstFree * pageBytes;

const magic = 'simulated etcd snapshot of cluster ';

/**
 * Builds a small bbolt database that etcd tools can open: two meta pages, the freelist, and a root with the buckets of
 * a new etcd.
 */
export function databaseOf({ id, listed }: EtcdCluster): Buffer {
  const database = Buffer.alloc(databaseBytes);
  writeMeta(database, 0);
  writeMeta(database, 1);
  const free = Array.from({ length: pages - firstFree }, (_, at) => firstFree + at);
  const list = writePageHeader(database, { page: 2, flags: 0x10, count: free.length });
  for (const [at, page] of free.entries()) list.writeBigUInt64LE(BigInt(page), at * 8);
  const members = listed
    .map((member) => ({ key: Buffer.from(member.id.toString(16)), value: Buffer.from(describe(member)) }))
    .toSorted((one, other) => one.key.compare(other.key));
  const firstRevision = Buffer.from('0000000000000002' + '5f' + '0000000000000000', 'hex');
  // A protobuf KeyValue: field 1, nine bytes.
  const firstKey = Buffer.from('\x0a\x09/registry');
  const buckets = [
    { key: Buffer.from('key'), value: bucketOf([{ key: firstRevision, value: firstKey }]), isBucket: true },
    { key: Buffer.from('members'), value: bucketOf(members), isBucket: true },
  ];
  leafOf(3, buckets).copy(database, 3 * pageBytes);
  database.write(`${magic}${id.toString(16)}\n`, firstFree * pageBytes);
  return database;
}

/** The database followed by the SHA-256 that etcd appends to a snapshot. */
export function takeSnapshot(cluster: EtcdCluster): Buffer {
  const database = databaseOf(cluster);
  return Buffer.concat([database, createHash('sha256').update(database).digest()]);
}

/** Returns the ID of the snapshot's cluster. `isRaw`: the file was copied from a data directory and has no hash. */
export function readSnapshot(snapshot: Uint8Array, isRaw: boolean): bigint {
  const database = isRaw ? snapshot : snapshot.subarray(0, -32);
  const isIntact = isRaw || createHash('sha256').update(database).digest().equals(snapshot.subarray(-32));
  const text = Buffer.from(database.subarray(firstFree * pageBytes, firstFree * pageBytes + 100)).toString();
  const id = text.startsWith(magic) ? /^[0-9a-f]+/.exec(text.slice(magic.length))?.[0] : undefined;
  if (!isIntact || id === undefined) throw new Refusal(status.INVALID_ARGUMENT, 'the snapshot is damaged');
  return BigInt(`0x${id}`);
}

const describe = ({ hostname, isLearner }: EtcdMember) => JSON.stringify({ name: hostname, isLearner });

interface Entry {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly isBucket?: boolean;
}

/** An inline bucket: a header with no root page and no sequence, followed by its only page. */
const bucketOf = (entries: readonly Entry[]) => Buffer.concat([Buffer.alloc(16), leafOf(0, entries)]);

/**
 * A bbolt leaf page (page.go): a table of entries, each with the offset of its key, followed by all keys and values.
 */
function leafOf(page: number, entries: readonly Entry[]): Buffer {
  const table = Buffer.alloc(pageHeaderBytes + entries.length * 16);
  table.writeBigUInt64LE(BigInt(page), 0);
  table.writeUInt16LE(0x02, 8);
  table.writeUInt16LE(entries.length, 10);
  let contentAt = table.length;
  for (const [index, { key, value, isBucket }] of entries.entries()) {
    const at = pageHeaderBytes + index * 16;
    const words = [isBucket === true ? 1 : 0, contentAt - at, key.length, value.length];
    for (const [word, number] of words.entries()) table.writeUInt32LE(number, at + word * 4);
    contentAt += key.length + value.length;
  }
  return Buffer.concat([table, ...entries.flatMap(({ key, value }) => [key, value])]);
}

/** Writes a page header and returns the rest of the page. */
function writePageHeader(database: Buffer, header: { page: number; flags: number; count: number }): Buffer {
  const page = database.subarray(header.page * pageBytes, (header.page + 1) * pageBytes);
  page.writeBigUInt64LE(BigInt(header.page), 0);
  page.writeUInt16LE(header.flags, 8);
  page.writeUInt16LE(header.count, 10);
  return page.subarray(pageHeaderBytes);
}

/** Writes a bbolt meta page (db.go, meta.go). The one with the higher transaction ID is current. */
function writeMeta(database: Buffer, page: 0 | 1): void {
  const meta = writePageHeader(database, { page, flags: 0x04, count: 0 });
  const [root, freeList] = [3n, 2n];
  for (const [at, word] of [0xed0c_daed, 2, pageBytes, 0].entries()) meta.writeUInt32LE(word, at * 4);
  const words = [root, 0n, freeList, BigInt(pages), BigInt(page)];
  for (const [at, word] of words.entries()) meta.writeBigUInt64LE(word, 16 + at * 8);
  meta.writeBigUInt64LE(fnv1a(meta.subarray(0, 56)), 56);
}

const fnv1a = (bytes: Uint8Array) =>
  bytes.reduce((hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100_0000_01b3n), 0xcbf2_9ce4_8422_2325n);
