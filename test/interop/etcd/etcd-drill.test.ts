import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { drillRestore } from '../../../agent/etcd/backup/drill/drill-restore.ts';
import { readLastDrill } from '../../../agent/etcd/backup/drill/last-drill.ts';
import { nodeLargeFiles } from '../../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { tempDirectoryFor } from '../../../bin/adapters/files/temp-directory.ts';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { runProgramFor } from '../../../bin/adapters/host/run-program.ts';
import type { RunProgram } from '../../../core/ports.ts';
import { createAgeIdentity, encryptStream } from '../../../talos/index.ts';
import { mentioning } from '../../fakes/mentions.ts';

let folder: string;
let identity: string;
const scratch: string[] = [];
const drill = (runProgram: RunProgram) =>
  drillRestore(
    {
      ...{ rack: 'rack-7', folder, stateDirectory: folder, identities: [identity] },
      signal: new AbortController().signal,
    },
    {
      ...{ files: nodeFiles, largeFiles: nodeLargeFiles, clock: nodeClock, runProgram },
      inScratchFolder: (use) =>
        tempDirectoryFor(undefined)((path) => {
          scratch.push(path);
          return use(path);
        }),
    },
  );

async function* once(bytes: Uint8Array) {
  yield bytes;
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'rackwright-drill-'));
  identity = await createAgeIdentity();
  const clear = gunzipSync(await readFile('cluster/etcd-snapshot/testdata/one-member.db.gz'));
  await writeFile(join(folder, 'rack-7-etcd-20260301T000000Z.db.age'), encryptStream(once(clear), identity));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

it('restores a real etcd from the newest backup and leaves no plaintext behind', async () => {
  const done = await drill(runProgramFor(undefined));
  expect(done).toMatchObject({
    takenAt: '2026-03-01T00:00:00Z',
    revision: 8,
    by: expect.stringMatching(/^etcd 3\./) as string,
  });
  expect(done.keys).toBeGreaterThan(0);
  expect(await readLastDrill(folder, nodeFiles)).toEqual(done);
  expect(scratch).toHaveLength(1);
  for (const path of scratch) await expect(stat(path)).rejects.toThrow(basename(path));
});

it('reports that a backup was only read when etcd is not installed', async () => {
  const done = await drill(async () => ({ output: 'ENOENT' }));
  expect(done).toMatchObject({ revision: 8, onlyRead: mentioning('etcd') });
  expect(done.by).toBeUndefined();
});
