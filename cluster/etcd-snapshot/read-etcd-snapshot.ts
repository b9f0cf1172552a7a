import { createHash } from 'node:crypto';
import { BinaryReader } from '@bufbuild/protobuf/wire';
import { z } from 'zod';
import type { ReadableFile } from '../../core/ports.ts';
import { type BoltFile, openBolt } from './bolt-file.ts';
import type { BoltEntry } from './bolt-page.ts';
import { readLeaseRenewal } from './lease-renewal.ts';
import { walkBuckets } from './walk-buckets.ts';

/** A summary of an etcd snapshot. */
export interface EtcdSnapshot {
  /** The cluster revision of the snapshot; 0 if nothing was ever written. */
  readonly revision: number;
  /** The number of key versions. etcd keeps each one until compaction. */
  readonly keys: number;
  /** The number of live keys at that revision: TOTAL KEYS in `etcdutl snapshot status` from v3.6 on. */
  readonly totalKeys: number;
  /**
   * The latest Lease renewal, as ISO 8601. It shows how current the member's data was, regardless of when the snapshot
   * was taken.
   */
  readonly knowsUntil?: string;
  readonly members: readonly SnapshotMember[];
  readonly sizeBytes: number;
}

export interface SnapshotMember {
  /** In hexadecimal, as etcdctl shows it. */
  readonly id: string;
  /** Empty until the member has started once. */
  readonly name: string;
  readonly isLearner: boolean;
}

const hashBytes = 32;
const memberSchema = z.object({ name: z.string().default(''), isLearner: z.boolean().default(false) });

/**
 * Reads and verifies a whole snapshot: a bbolt database followed by its SHA-256 (etcd,
 * server/etcdserver/api/v3rpc/maintenance.go). Throws `cluster/etcd-snapshot-damaged`, with `name` and the offset, if
 * it is truncated, modified or not a snapshot.
 */
export async function readEtcdSnapshot(file: ReadableFile, name: string): Promise<EtcdSnapshot> {
  const bolt = await openBolt(file, name);
  const databaseBytes = bolt.pageBytes * bolt.pageCount;
  if (file.sizeBytes !== databaseBytes + hashBytes) {
    const reason = `the file ends, but it should have ${databaseBytes} bytes of database and ${hashBytes} bytes of hash`;
    throw bolt.damaged(file.sizeBytes, reason);
  }
  const content = await readContent(bolt);
  const hash = createHash('sha256');
  for await (const chunk of file.stream(0, databaseBytes)) hash.update(chunk);
  if (!hash.digest().equals(await file.read(databaseBytes, hashBytes)))
    throw bolt.damaged(databaseBytes, 'the SHA-256 does not match the data before it');
  return { ...content, sizeBytes: file.sizeBytes };
}

async function readContent(bolt: BoltFile): Promise<Omit<EtcdSnapshot, 'sizeBytes'>> {
  let [revision, keys] = [0, 0];
  let knowsUntil: string | undefined;
  const present = new Set<string>();
  const members: SnapshotMember[] = [];
  const seen = new Set<string>();
  for await (const { bucket, entries } of walkBuckets(bolt)) {
    seen.add(bucket);
    if (bucket === 'key') {
      keys += entries.length;
      for (const entry of entries) {
        const name = readKeyName(entry, bolt);
        present[isDeletion(entry) ? 'delete' : 'add'](name);
        if (name.startsWith('/registry/leases/')) knowsUntil = readLeaseRenewal(entry.value) ?? knowsUntil;
      }
      // The key is the revision, so the last entry is the newest (etcd, server/storage/mvcc/revision.go).
      const newest = entries.at(-1)?.key;
      if (newest !== undefined && newest.length >= 8) revision = Number(newest.readBigUInt64BE(0));
    }
    if (bucket === 'members') members.push(...entries.map((entry) => readMember(entry, bolt)));
  }
  const rootAt = bolt.rootPage * bolt.pageBytes;
  for (const bucket of ['key', 'members'])
    if (!seen.has(bucket)) throw bolt.damaged(rootAt, `the required bucket ${bucket} is missing`);
  return { revision, keys, totalKeys: present.size, members, ...(knowsUntil !== undefined && { knowsUntil }) };
}

/** A tombstone has a `t` after the 17 bytes of the revision (etcd, server/storage/mvcc/revision.go). */
const isDeletion = ({ key }: BoltEntry): boolean => key.toString('latin1', 17) === 't';

/** Reads the key, the first field of a `KeyValue` (etcd, api/mvccpb/kv.proto). */
function readKeyName({ key, value }: BoltEntry, bolt: BoltFile): string {
  try {
    const reader = new BinaryReader(value);
    reader.tag();
    return Buffer.from(reader.bytes()).toString('latin1');
  } catch {
    throw bolt.damaged(bolt.rootPage * bolt.pageBytes, `the key of revision ${key.toString('hex')} cannot be read`);
  }
}

function readMember({ key, value }: BoltEntry, bolt: BoltFile): SnapshotMember {
  try {
    return { id: key.toString(), ...memberSchema.parse(JSON.parse(value.toString())) };
  } catch {
    throw bolt.damaged(bolt.rootPage * bolt.pageBytes, `member ${JSON.stringify(key.toString())} cannot be read`);
  }
}
