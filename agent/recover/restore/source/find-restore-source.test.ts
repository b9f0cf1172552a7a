import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { nodeLargeFiles } from '../../../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../../../bin/adapters/files/node-files.ts';
import { healthySpec as spec } from '../../../../installer/preflight/testing/healthy-rack.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';
import { createAgeIdentity } from '../../../../talos/index.ts';
import { VirtualClock } from '../../../../test/fakes/virtual-clock.ts';
import { findRestoreSource } from './find-restore-source.ts';

it("saves a corrupt survivor's data, but restores only from an intact one", async () => {
  const stateDirectory = await mkdtemp(`${tmpdir()}/rackwright-source-`);
  onTestFinished(() => rm(stateDirectory, { recursive: true }));
  const identityPath = `${stateDirectory}/identity`;
  await writeFile(identityPath, await createAgeIdentity(), { mode: 0o600 });
  const from = (memberId: bigint) => {
    const client = {
      etcdStatus: async () => ({ memberId, errors: ['memberID:1 alarm:CORRUPT '] }),
      async *etcdSnapshot() {
        yield gunzipSync(await readFile('cluster/etcd-snapshot/testdata/one-member.db.gz'));
      },
    };
    const rack = {
      options: {
        rackFile: { spec },
        stateDirectory,
        identityPath,
        emit: () => undefined,
        stop: new AbortController().signal,
      },
      ports: { files: nodeFiles, largeFiles: nodeLargeFiles, clock: new VirtualClock() },
      cluster: { talos: (_entry: unknown, use: (client: object) => unknown) => use(client) },
    };
    return findRestoreSource(rack as unknown as OpenRack, spec.machines.slice(0, 1));
  };
  await expect(from(1n)).rejects.toMatchObject({ code: 'agent/no-whole-backup' });
  expect(await readdir(`${stateDirectory}/backups/corrupt`)).toHaveLength(1);
  expect((await from(2n)).backup?.content.revision).toBe(8);
});
