import { describe, expect, it } from 'vitest';
import { smallSecrets } from '../../../talos/testing/small-secrets.ts';
import { trueRandom } from '../../../talos/testing/true-random.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { clusterSecrets } from './cluster-secrets.ts';

const path = '/state/secrets.age';
const identityPath = '/config/age.key';

function setUp(files = new MemoryFiles()) {
  const random = { bytes: (count: number) => crypto.getRandomValues(new Uint8Array(count)) };
  return { files, secrets: clusterSecrets({ path, identityPath, files, clock: new VirtualClock(), random }) };
}

describe('clusterSecrets', () => {
  it('is empty until generated, then returns the same secrets in every run', async () => {
    const { files, secrets } = setUp();
    expect(await secrets.read()).toBeUndefined();
    expect(await secrets.keys()).toBeUndefined();
    await secrets.mint();
    const minted = await secrets.read();
    expect(await setUp(files).secrets.read()).toEqual(minted);
    expect(files.contents.get(path)?.mode).toBe(0o600);
    expect(files.contents.get(identityPath)?.mode).toBe(0o600);
    const encrypted = (await files.readText(path)) ?? '';
    expect(encrypted).toContain('BEGIN AGE ENCRYPTED FILE');
    expect(encrypted).not.toContain(minted?.clusterSecret);
  });

  it('discards client keys issued while the clock was ahead once it is corrected', async () => {
    let year = 2028;
    const clock = Object.assign(new VirtualClock(), { now: () => new Date(`${year}-01-01`) });
    const secrets = clusterSecrets({ path, identityPath, files: new MemoryFiles(), clock, random: trueRandom });
    await secrets.mint();
    await secrets.keys();
    year = 2026;
    await expect(secrets.keys()).rejects.toMatchObject({ code: 'talos/authority-not-begun' });
  });

  it('encrypts to an existing identity without modifying it', async () => {
    const first = setUp();
    await first.secrets.mint();
    const identity = `# created: 2026-01-01\n${(await first.files.readText(identityPath)) ?? ''}`;
    const second = setUp();
    await second.files.writeAtomically(identityPath, identity, 0o600);
    await second.secrets.mint();
    expect(await second.files.readText(identityPath)).toBe(identity);
    expect(await setUp(second.files).secrets.read()).toBeDefined();
  });

  it.each([path, identityPath])('rejects %s if others can read it', async (open) => {
    const { files, secrets } = setUp();
    await secrets.mint();
    files.contents.set(open, { ...files.contents.get(open)!, mode: 0o640 });
    const refusal = { code: 'installer/secrets-too-open', exitCode: 3, remedy: mentioning(`chmod 600 ${open}`) };
    await expect(setUp(files).secrets.read()).rejects.toMatchObject(refusal);
    await expect(setUp(files).secrets.certificates()).rejects.toMatchObject(refusal);
  });

  const list = '/state/certificates.signed';
  const setUpWithSecrets = async () => {
    const made = setUp();
    await made.secrets.encryptAndSave(await smallSecrets(new VirtualClock()));
    return made;
  };
  const certificatesOf = async (files: MemoryFiles) => setUp(files).secrets.certificates();

  it('returns the certificates without decrypting, and no secret', async () => {
    expect(await setUp().secrets.certificates()).toBeUndefined();
    const { files, secrets } = await setUpWithSecrets();
    const { osCa, kubernetesCa, etcdCa, aggregatorCa } = (await secrets.read())!;
    const shown = Object.fromEntries(
      Object.entries({ osCa, kubernetesCa, etcdCa, aggregatorCa }).map(([name, { crt }]) => [name, { crt }]),
    );
    expect(await secrets.certificates()).toEqual(shown);
    expect(await files.readText(list)).not.toContain('PRIVATE KEY');
    expect(await certificatesOf(files)).toEqual(shown);
  });

  it('decrypts the secrets and rebuilds the list if it is missing, corrupt or for other secrets', async () => {
    const { files, secrets } = await setUpWithSecrets();
    const truth = await secrets.certificates();
    const good = (await files.readText(list))!;
    const foreign = (await (await setUpWithSecrets()).files.readText(list))!;
    const signature = good.slice(0, good.indexOf('\n'));
    for (const bad of [
      '',
      good.slice(0, -9),
      foreign,
      signature + foreign.slice(signature.length),
      `${signature}\n{}`,
    ]) {
      await files.writeAtomically(list, bad, 0o600);
      expect(await certificatesOf(files)).toEqual(truth);
      expect(await files.readText(list)).toBe(good);
    }
    files.writeAtomically = () => Promise.reject(new Error('read-only'));
    files.contents.delete(list);
    expect(await certificatesOf(files)).toEqual(truth);
  });

  it('returns no certificates for secrets that cannot be decrypted or have expired', async () => {
    const { files } = await setUpWithSecrets();
    const later = Object.assign(new VirtualClock(), { now: () => new Date('2040-01-01') });
    const random = { bytes: () => new Uint8Array() };
    const old = clusterSecrets({ path, identityPath, files, clock: later, random });
    await expect(old.certificates()).rejects.toMatchObject({ code: 'talos/authority-expired' });
    await expect(old.read()).rejects.toMatchObject({ code: 'talos/authority-expired' });
    files.contents.set(identityPath, (await setUpWithSecrets()).files.contents.get(identityPath)!);
    await expect(certificatesOf(files)).rejects.toMatchObject({ code: 'talos/secrets-locked' });
    files.contents.delete(identityPath);
    await expect(certificatesOf(files)).rejects.toMatchObject({ code: 'installer/identity-missing' });
  });

  it('reports a missing identity and never encrypts to a key file without one', async () => {
    const { files, secrets } = setUp();
    await secrets.mint();
    files.contents.delete(identityPath);
    await expect(setUp(files).secrets.read()).rejects.toMatchObject({ code: 'installer/identity-missing' });
    const other = setUp();
    await other.files.writeAtomically(identityPath, 'not an identity\n', 0o600);
    await expect(other.secrets.mint()).rejects.toMatchObject({ code: 'installer/identity-missing' });
    expect(await other.files.readText(identityPath)).toBe('not an identity\n');
  });
});
