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

it('looks past any number of future-dated backups', async () => {
  const folder = await mkdtemp(`${tmpdir()}/rackwright-choose-`);
  onTestFinished(() => rm(folder, { recursive: true }));
  const [clock, identity] = [new VirtualClock(), await createAgeIdentity()];
  const writeBackup = (at: Date, revision: number) =>
    writeFile(`${folder}/${backupNameOf('lab', at)}`, encryptStream(snapshotAt(revision), identity));
  for (const day of [1, 2, 3, 4, 5]) await writeBackup(new Date(`2099-01-0${day}`), day);
  await writeBackup(clock.now(), 90);
  const ports = { clock, files: nodeFiles, largeFiles: nodeLargeFiles };
  const chosen = await chooseBackup({ rack: 'lab', folder, members: 3 }, [identity], ports);
  expect(chosen?.content.revision).toBe(90);
});
