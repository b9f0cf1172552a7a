import { expect, it } from 'vitest';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { readPodKubeconfig } from './pod-credentials.ts';

const env = { KUBERNETES_SERVICE_HOST: 'localhost', KUBERNETES_SERVICE_PORT: '7445' };

it("uses the service account's current token", async () => {
  const files = new MemoryFiles();
  const write = (name: string, text: string) =>
    files.writeAtomically(`/var/run/secrets/kubernetes.io/serviceaccount/${name}`, text, 0o600);
  await write('ca.crt', 'CA');
  for (const token of ['first', 'renewed']) {
    await write('token', token);
    expect(JSON.parse(await readPodKubeconfig(undefined, { files, env }))).toMatchObject({
      clusters: [{ cluster: { server: 'https://localhost:7445' } }],
      users: [{ user: { token } }],
    });
  }
});

it('refuses to run outside a pod', async () => {
  const outside = { files: new MemoryFiles(), env: {} };
  await expect(readPodKubeconfig(undefined, outside)).rejects.toMatchObject({ code: 'agent/not-in-pod' });
});
