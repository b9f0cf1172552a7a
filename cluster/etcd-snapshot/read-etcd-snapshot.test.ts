import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { readEtcdSnapshot } from './read-etcd-snapshot.ts';

/**
 * A snapshot of single-member etcd 3.4.23: 5 keys put, one overwritten, one deleted. `etcdctl snapshot status` gives
 * revision 8 and 11 keys.
 */
const real = gunzipSync(readFileSync(join(import.meta.dirname, 'testdata/one-member.db.gz')));
const databaseBytes = real.length - 32;

async function read(bytes: Uint8Array) {
  const files = new MemoryFiles();
  await files.writeAtomically('/snapshot', bytes, 0o600);
  const file = await files.open('/snapshot');
  if (file === undefined) throw new Error('the file was just written but is missing');
  return readEtcdSnapshot(file, 'the snapshot');
}

/** Appends a valid hash, as for a forged snapshot or one from an already corrupt member. */
function withHash(change: (database: Buffer) => void): Buffer {
  const database = Buffer.from(real.subarray(0, databaseBytes));
  change(database);
  return Buffer.concat([database, createHash('sha256').update(database).digest()]);
}

describe('readEtcdSnapshot', () => {
  it('reads the same revision, keys and members as etcdutl from a real snapshot', async () => {
    expect(await read(real)).toEqual({
      revision: 8,
      keys: 7,
      totalKeys: 4,
      members: [{ id: expect.stringMatching(/^[0-9a-f]{14,16}$/) as string, name: 'cp-1', isLearner: false }],
      sizeBytes: 20_512,
    });
  });

  it.each<[string, Uint8Array, RegExp]>([
    ['an empty file', new Uint8Array(), mentions(0)],
    ['a file of another format', Buffer.alloc(20_512, 'tar'), mentions(16)],
    ['a truncated snapshot', real.subarray(0, 12_000), mentions(12_000)],
    ['a copy of the database, without its hash', real.subarray(0, databaseBytes), mentions(20_480)],
    [
      'a bbolt database that is not from etcd',
      withHash((one) => rename(one, 'members', 'memberz')),
      mentions('members'),
    ],
    ['a misplaced page', withHash((one) => one.copy(one, 3 * 4096, 2 * 4096, 3 * 4096)), mentions(3 * 4096)],
  ])('refuses %s and reports the offset', async (_what, bytes, words) => {
    await expect(read(bytes)).rejects.toMatchObject({
      code: 'cluster/etcd-snapshot-damaged',
      message: expect.stringMatching(words) as string,
    });
  });

  it('refuses a snapshot with any flipped bit', async () => {
    const bits = fc.record({ at: fc.nat(real.length - 1), bit: fc.nat(7) });
    await fc.assert(
      fc.asyncProperty(bits, async ({ at, bit }) => {
        const changed = Buffer.from(real);
        changed[at] = (changed[at] ?? 0) ^ (1 << bit);
        await expect(read(changed)).rejects.toMatchObject({ code: 'cluster/etcd-snapshot-damaged' });
      }),
    );
  });

  it('returns a result or a fault for any page contents with a valid hash', async () => {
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
