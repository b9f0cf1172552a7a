import { expect, it } from 'vitest';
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
  [undefined, 'does not exist'],
  ['', 'is empty'],
  [secret.replace('Secret', 'ConfigMap'), 'is not a Secret'],
  [`${secret}  namespace: default\n`, 'is in the namespace default'],
  [`${secret}sops: {}\n`, 'is encrypted with sops'],
])('refuses an unusable file without quoting a value (%#)', async (text, reason) => {
  await expect(read(text)).rejects.toThrow(new RegExp(`^(?!.*hunter2).*/rack/git.yaml.*${reason}`));
});
