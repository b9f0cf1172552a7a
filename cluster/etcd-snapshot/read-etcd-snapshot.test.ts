import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { readEtcdSnapshot } from './read-etcd-snapshot.ts';

/** Of etcd 3.4.23 with one member: 5 keys put, one of them again, one deleted. `etcdctl snapshot status`: revision 8, 11 keys. */
const real = gunzipSync(readFileSync(join(import.meta.dirname, 'testdata/one-member.db.gz')));
const databaseBytes = real.length - 32;

async function read(bytes: Uint8Array) {
  const files = new MemoryFiles();
  await files.writeAtomically('/snapshot', bytes, 0o600);
  const file = await files.open('/snapshot');
  if (file === undefined) throw new Error('it was just written');
  return readEtcdSnapshot(file, 'the snapshot');
}

/** As somebody would forge it, or a member that was damaged before it took the snapshot: the hash is right. */
function withHash(change: (database: Buffer) => void): Buffer {
  const database = Buffer.from(real.subarray(0, databaseBytes));
  change(database);
  return Buffer.concat([database, createHash('sha256').update(database).digest()]);
}

describe('readEtcdSnapshot', () => {
  it('reads revision, keys and members of a real one as etcdutl does', async () => {
    expect(await read(real)).toEqual({
      revision: 8,
      keys: 7,
      totalKeys: 4,
      members: [{ id: expect.stringMatching(/^[0-9a-f]{14,16}$/) as string, name: 'cp-1', isLearner: false }],
      sizeBytes: 20_512,
    });
  });

  it.each<[string, Uint8Array, RegExp]>([
    ['an empty file', new Uint8Array(), /at byte 0 it ends/],
    ['a file of something else', Buffer.alloc(20_512, 'tar'), /at byte 16 there is not what every database/],
    ['one that was cut off', real.subarray(0, 12_000), /at byte 12000 it ends/],
    ['a copy of the database, without its hash', real.subarray(0, databaseBytes), /at byte 20480 it ends/],
    [
      'a database of bbolt that is not of etcd',
      withHash((one) => rename(one, 'members', 'memberz')),
      /no bucket members/,
    ],
    [
      'a page in the place of another',
      withHash((one) => one.copy(one, 3 * 4096, 2 * 4096, 3 * 4096)),
      /at byte \d+ there/,
    ],
  ])('refuses %s, with the place', async (_what, bytes, words) => {
    await expect(read(bytes)).rejects.toMatchObject({
      code: 'cluster/etcd-snapshot-damaged',
      message: expect.stringMatching(words) as string,
    });
  });

  it('refuses it when any bit is another', async () => {
    const bits = fc.record({ at: fc.nat(real.length - 1), bit: fc.nat(7) });
    await fc.assert(
      fc.asyncProperty(bits, async ({ at, bit }) => {
        const changed = Buffer.from(real);
        changed[at] = (changed[at] ?? 0) ^ (1 << bit);
        await expect(read(changed)).rejects.toMatchObject({ code: 'cluster/etcd-snapshot-damaged' });
      }),
    );
  });

  it('ends with an answer or a fault, whatever a page holds whose hash is right', async () => {
    const spoiled = fc.record({
      at: fc.nat(databaseBytes - 16),
      bytes: fc.uint8Array({ minLength: 1, maxLength: 16 }),
    });
    await fc.assert(
      fc.asyncProperty(fc.array(spoiled, { minLength: 1, maxLength: 8 }), async (changes) => {
        const spoil = (one: Buffer) => {
          for (const { at, bytes } of changes) one.set(bytes, at);
        };
        const end = read(withHash(spoil));
        const fault = await end.then(
          () => undefined,
          (thrown: unknown) => thrown,
        );
        if (fault !== undefined) expect(fault).toBeInstanceOf(Fault);
      }),
    );
  });
});

function rename(database: Buffer, from: string, to: string): void {
  for (let at = database.indexOf(from); at !== -1; at = database.indexOf(from, at + 1)) database.write(to, at);
}
