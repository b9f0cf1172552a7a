import { expect, it } from 'vitest';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { backupNameOf } from '../etcd/backup/backup-name.ts';
import { drillRestore } from '../etcd/backup/drill/drill-restore.ts';
import { uploadAndPrune } from '../etcd/backup/upload-and-prune.ts';
import { evaluateStatus, isProblem } from './evaluate-status.ts';
import { nextCommands } from './next-commands.ts';
import { readBackupFacts } from './read-backup-facts.ts';
import { healthyCluster } from './testing/healthy-cluster.ts';

const { signal } = new AbortController();
const place = { rack: 'lab', folder: '/backups', stateDirectory: '/', signal };
const fail = (why: string) => () => Promise.reject(new Error(why));

function computer() {
  const clock = new VirtualClock();
  const largeFiles = { list: async () => [backupNameOf('lab', clock.now())], scratch: fail('it is damaged') };
  const ports = { files: new MemoryFiles(), clock, largeFiles };
  const problemsOf = async () => {
    const backups = await readBackupFacts({ spec: { name: 'lab' }, stateDirectory: '/' }, ports);
    const next = nextCommands({ rackFile: 'lab.yaml', kubeconfig: '', talosconfig: '' });
    return evaluateStatus({ ...healthyCluster, backups }, next)
      .filter(isProblem)
      .map(({ kind, says }) => `${kind} ${says}`);
  };
  return { ports: ports as never, troubles: problemsOf };
}

it('reports a failed restore test', async () => {
  const { ports, troubles: problemsOf } = computer();
  await expect(drillRestore({ ...place, identities: [] }, ports)).rejects.toThrow('it is damaged');
  expect(await problemsOf()).toEqual([expect.stringMatching(/^backup-drill-failed .*it is damaged/)]);
});

it('reports a failed upload until a later one succeeds', async () => {
  const { ports, troubles: problemsOf } = computer();
  const backup = { path: '/backups/a', from: { isHealthy: false } } as never;
  const settle = (openBucket: () => Promise<undefined>) =>
    uploadAndPrune({ ...place, backup, keep: {}, bucketRetention: {}, openBucket, report: () => undefined }, ports);
  await expect(settle(fail('the key is refused'))).rejects.toThrow('refused');
  expect(await problemsOf()).toEqual([expect.stringMatching(/^backup-copy-failed .*the key is refused/)]);
  await settle(async () => undefined);
  expect(await problemsOf()).toEqual([]);
});
