import { expect, it } from 'vitest';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { claimFolder, ownedBucket } from './backup-owner.ts';
import type { Bucket } from './bucket/bucket.ts';

const [own, other] = [
  { rack: 'lab', clusterId: 'one' },
  { rack: 'lab', clusterId: 'two' },
];
const refusal = { code: 'agent/backups-of-other-cluster' };

it('refuses the backup folder of another cluster with the same name', async () => {
  const files = new MemoryFiles();
  for (const owner of [own, own, { ...other, rack: 'site' }]) await claimFolder('/backups', owner, files);
  await expect(claimFolder('/backups', other, files)).rejects.toMatchObject(refusal);
});

it('neither lists nor adds to the bucket of another cluster with the same name', async () => {
  const objects = new Map<string, Uint8Array>();
  const bucket: Bucket = {
    addressOf: (name) => name,
    names: async (start) => [...objects.keys()].filter((name) => name.startsWith(start)),
    put: async (name, file) => void objects.set(name, await file.read(0, file.sizeBytes)),
    async *read(name) {
      yield objects.get(name)!;
    },
    remove: async (name) => void objects.delete(name),
  };
  const files = new MemoryFiles();
  await files.writeAtomically('/backup', 'data', 0o600);
  const [file, { signal }] = [(await files.open('/backup'))!, new AbortController()];
  await ownedBucket(bucket, own).put('lab-etcd-1', file, signal);
  await expect(ownedBucket(bucket, other).put('lab-etcd-2', file, signal)).rejects.toMatchObject(refusal);
  await expect(ownedBucket(bucket, other).names('lab-etcd-', signal)).rejects.toMatchObject(refusal);
  expect(await ownedBucket(bucket, own).names('lab-etcd-', signal)).toEqual(['lab-etcd-1']);
});
