import { describe, expect, it } from 'vitest';
import { createAgeIdentity, decryptSecrets, encryptSecrets } from './encrypt-secrets.ts';

describe('encrypted secrets', () => {
  it('are armored and decrypt with the same identity', async () => {
    const identity = await createAgeIdentity();
    const encrypted = await encryptSecrets('cluster: {}\n', identity);
    expect(encrypted).toMatch(/^-----BEGIN AGE ENCRYPTED FILE-----\n/);
    expect(encrypted).not.toContain('cluster');
    expect(await decryptSecrets(encrypted, identity)).toBe('cluster: {}\n');
  });

  it('decrypt with a key file that contains several identities', async () => {
    const [one, two, three] = await Promise.all([createAgeIdentity(), createAgeIdentity(), createAgeIdentity()]);
    const keyFile = `# created: 2026-01-01T00:00:00Z\n${one}\r\n\n# public key: age1\n${two}\n`;
    expect(await decryptSecrets(await encryptSecrets('text', two), keyFile)).toBe('text');
    await expect(decryptSecrets(await encryptSecrets('text', three), keyFile)).rejects.toThrow();
  });

  it('fail to decrypt with a wrong or invalid identity, or after tampering', async () => {
    const identity = await createAgeIdentity();
    const encrypted = await encryptSecrets('text', identity);
    const other = await createAgeIdentity();
    const attempts: [sealed: string, identity: string][] = [
      [encrypted, other],
      [encrypted, 'not an identity'],
      ['not armored', identity],
      [encrypted.replace(/.\n-----END/, '!\n-----END'), identity],
    ];
    for (const attempt of attempts) {
      await expect(decryptSecrets(...attempt)).rejects.toMatchObject({ code: 'talos/secrets-locked' });
    }
  });
});
