import { expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import { readFluxSecrets } from './read-flux-secrets.ts';

const secret = 'apiVersion: v1\nkind: Secret\nstringData: { password: hunter2 }\nmetadata:\n  name: git\n';
const read = (text: string | undefined) =>
  readFluxSecrets({ directory: '/rack', file: 'git.yaml' }, { readText: async () => text });

it('puts the Secrets into flux-system', async () => {
  expect(await read(secret)).toMatchObject([
    { metadata: { name: 'git', namespace: 'flux-system' }, stringData: { password: 'hunter2' } },
  ]);
});

it.each([
  [undefined, []],
  ['', []],
  [secret.replace('Secret', 'ConfigMap'), ['ConfigMap git']],
  [`${secret}  namespace: default\n`, ['default', 'flux-system']],
  [`${secret}sops: {}\n`, ['sops']],
])('refuses an unusable file without quoting a value (%#)', async (text, values) => {
  await expect(read(text)).rejects.toThrow(mentions('flux.secretsFile', '/rack/git.yaml', ...values));
  await expect(read(text)).rejects.toMatchObject({ message: expect.not.stringContaining('hunter2') as string });
});
