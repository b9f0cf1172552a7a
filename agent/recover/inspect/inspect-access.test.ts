import { expect, it } from 'vitest';
import { minutes } from '../../../core/values/millis.ts';
import { healthySpec } from '../../../installer/preflight/testing/healthy-rack.ts';
import { accessFilesOf } from '../../../rack/access/access-files.ts';
import { writeKubeconfig, writeTalosconfig } from '../../../rack/access/write-credentials.ts';
import { clusterSecrets } from '../../../rack/memory/secrets/cluster-secrets.ts';
import { trueRandom } from '../../../talos/testing/true-random.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { inspectAccess } from './inspect-access.ts';

it('flags a kubeconfig and a talosconfig only once their certificates have expired', async () => {
  const ports = { files: new MemoryFiles(), clock: new VirtualClock(), random: trueRandom };
  const secrets = clusterSecrets({ path: '/state/secrets.age', identityPath: '/keys.txt', ...ports });
  await secrets.mint();
  const accessFiles = accessFilesOf(healthySpec, '/');
  const write = async () => {
    const request = { spec: healthySpec, secrets, hours: 1 };
    await writeKubeconfig({ ...request, path: accessFiles.kubeconfig }, ports);
    await writeTalosconfig({ ...request, path: accessFiles.talosconfig, roles: ['os:admin'] }, ports);
  };
  const bad = async () => (await inspectAccess({ accessFiles, ports })).map(({ file }) => file);
  await write();
  expect(await bad()).toEqual([]);
  await ports.clock.sleep(minutes(61));
  expect(await bad()).toEqual(['kubeconfig', 'talosconfig']);
  await write();
  expect(await bad()).toEqual([]);
});
