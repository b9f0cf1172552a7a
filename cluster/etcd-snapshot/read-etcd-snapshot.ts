import { createHash } from 'node:crypto';
import { BinaryReader } from '@bufbuild/protobuf/wire';
import { z } from 'zod';
import type { ReadableFile } from '../../core/ports.ts';
import { type BoltFile, openBolt } from './bolt-file.ts';
import type { BoltEntry } from './bolt-page.ts';
import { readLeaseRenewal } from './lease-renewal.ts';
import { walkBuckets } from './walk-buckets.ts';

/** What a snapshot of etcd holds. */
export interface EtcdSnapshot {
  /** The cluster's revision at that moment; 0 when nothing was ever written. */
  readonly revision: number;
  /** Versions of keys: etcd keeps each until it is compacted. */
  readonly keys: number;
  /** Keys that are there at that revision: TOTAL KEYS of `etcdutl snapshot status` from v3.6 on. */
  readonly totalKeys: number;
  /** The last renewal of a Lease in it, ISO 8601: so far its member had heard of the cluster, whenever it was taken. */
  readonly knowsUntil?: string;
  readonly members: readonly SnapshotMember[];
  readonly sizeBytes: number;
}

export interface SnapshotMember {
  /** In hexadecimal, as etcdctl shows it. */
  readonly id: string;
  /** Empty until it has started once. */
  readonly name: string;
  readonly isLearner: boolean;
}

const hashBytes = 32;
const memberSchema = z.object({ name: z.string().default(''), isLearner: z.boolean().default(false) });

/**
 * Reads a snapshot whole: a database of bbolt, followed by its SHA-256 (etcd, server/etcdserver/api/v3rpc/maintenance.go). Fault
 * `cluster/etcd-snapshot-damaged`, with the place, when it is cut off, changed or something else; `name` is what it is called there.
 */
export async function readEtcdSnapshot(file: ReadableFile, name: string): Promise<EtcdSnapshot> {
  const bolt = await openBolt(file, name);
  const databaseBytes = bolt.pageBytes * bolt.pageCount;
  if (file.sizeBytes !== databaseBytes + hashBytes) {
    const reason = `it ends, and not after the ${databaseBytes} bytes of its database and ${hashBytes} of their hash`;
    throw bolt.damaged(file.sizeBytes, reason);
  }
  const content = await readContent(bolt);
  const hash = createHash('sha256');
  for await (const chunk of file.stream(0, databaseBytes)) hash.update(chunk);
  if (!hash.digest().equals(await file.read(databaseBytes, hashBytes)))
    throw bolt.damaged(databaseBytes, 'the SHA-256 is that of other bytes: some before it were changed');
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
      // The key is the revision, so that the last one is the newest (etcd, server/storage/mvcc/revision.go).
      const newest = entries.at(-1)?.key;
      if (newest !== undefined && newest.length >= 8) revision = Number(newest.readBigUInt64BE(0));
    }
    if (bucket === 'members') members.push(...entries.map((entry) => readMember(entry, bolt)));
  }
  const rootAt = bolt.rootPage * bolt.pageBytes;
  for (const bucket of ['key', 'members'])
    if (!seen.has(bucket)) throw bolt.damaged(rootAt, `there is no bucket ${bucket}, which etcd always has`);
  return { revision, keys, totalKeys: present.size, members, ...(knowsUntil !== undefined && { knowsUntil }) };
}

/** A `t` behind the 17 bytes of the revision (etcd, server/storage/mvcc/revision.go). */
const isDeletion = ({ key }: BoltEntry): boolean => key.toString('latin1', 17) === 't';

/** The first field of a `KeyValue` (etcd, api/mvccpb/kv.proto). */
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
