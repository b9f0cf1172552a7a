import { createHash } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { nodeLargeFiles } from '../../../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../../../bin/adapters/files/node-files.ts';
import { databaseOf } from '../../../../simulator/etcd/etcd-snapshot.ts';
import { EtcdCluster } from '../../../../simulator/etcd/sim-etcd.ts';
import { seededRandom } from '../../../../simulator/seeded-random.ts';
import { createAgeIdentity, encryptStream } from '../../../../talos/index.ts';
import { VirtualClock } from '../../../../test/fakes/virtual-clock.ts';
import { backupNameOf } from '../../../etcd/backup/backup-name.ts';
import { chooseBackup } from './choose-backup.ts';

function snapshotAt(revision: number): Readable {
  const database = databaseOf(new EtcdCluster('', seededRandom('backups')));
  database[database.indexOf('00000000000000025f', 0, 'hex') + 7] = revision;
  return Readable.from([database, createHash('sha256').update(database).digest()]);
}

async function backupFolder() {
  const folder = await mkdtemp(`${tmpdir()}/rackwright-choose-`);
  onTestFinished(() => rm(folder, { recursive: true }));
  const [clock, identity] = [new VirtualClock(), await createAgeIdentity()];
  const writeBackup = (at: Date, revision: number) =>
    writeFile(`${folder}/${backupNameOf('lab', at)}`, encryptStream(snapshotAt(revision), identity));
  const corrupt: string[] = [];
  const choose = (files = nodeFiles) =>
    chooseBackup({ rack: 'lab', folder, members: 3, onCorrupt: (path) => void corrupt.push(path) }, [identity], {
      clock,
      files,
      largeFiles: nodeLargeFiles,
    });
  return { clock, writeBackup, choose, corrupt, newest: `${folder}/${backupNameOf('lab', clock.now())}` };
}

it('looks past any number of future-dated backups', async () => {
  const { clock, writeBackup, choose } = await backupFolder();
  for (const day of [1, 2, 3, 4, 5]) await writeBackup(new Date(`2099-01-0${day}`), day);
  await writeBackup(clock.now(), 90);
  expect((await choose())?.content.revision).toBe(90);
});

it('names a corrupt backup that it passes over', async () => {
  const { writeBackup, choose, corrupt, newest } = await backupFolder();
  await writeBackup(new Date('2020-01-01'), 7);
  await writeFile(newest, 'not a backup');
  expect([(await choose())?.content.revision, corrupt]).toEqual([7, [newest]]);
});

it('takes no older backup when the newest cannot be read', async () => {
  const { clock, writeBackup, choose, newest } = await backupFolder();
  await writeBackup(new Date('2020-01-01'), 7);
  await writeBackup(clock.now(), 90);
  const unreadable: typeof nodeFiles.open = async (path) => {
    const file = await nodeFiles.open(path);
    if (path !== newest || file === undefined) return file;
    return {
      ...file,
      async *stream() {
        yield await file.read(0, 10);
        throw new Error('EIO: i/o error, read');
      },
    };
  };
  await expect(choose({ ...nodeFiles, open: unreadable })).rejects.toMatchObject({ code: 'agent/backup-unreadable' });
});
