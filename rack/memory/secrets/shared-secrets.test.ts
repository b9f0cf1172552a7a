import { describe, expect, it } from 'vitest';
import { minutes } from '../../../core/values/millis.ts';
import { createClusterCa } from '../../../talos/index.ts';
import { ageRecipientOf, createAgeIdentity } from '../../../talos/keys/secrets/encrypt-secrets.ts';
import { trueRandom } from '../../../talos/testing/true-random.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { clusterSecrets } from './cluster-secrets.ts';

async function team() {
  const ports = { files: new MemoryFiles(), clock: new VirtualClock(), random: trueRandom };
  const keys = new Map<string, string>();
  for (const name of ['alice', 'bob']) {
    const identity = await createAgeIdentity();
    await ports.files.writeAtomically(`/${name}/age.key`, identity, 0o600);
    keys.set(name, await ageRecipientOf(identity));
  }
  const open = (name: string, recipients?: readonly string[]) =>
    clusterSecrets({
      ...ports,
      path: `/${name}/secrets.age`,
      identityPath: `/${name}/age.key`,
      sharedSecrets: recipients && { path: '/git/lab.age', recipients: recipients.map((one) => keys.get(one) ?? one) },
    });
  await open('alice').mint();
  return { ...ports, open, bundle: (await open('alice').read())! };
}

describe('secrets with recipients', () => {
  it('are read from the state directory until the shared file exists, then by each recipient until removed', async () => {
    const { open, bundle, files } = await team();
    const both = ['alice', 'bob'];
    expect(await open('alice', both).read()).toEqual(bundle);
    await open('alice', both).encryptAndSave(bundle);
    await files.writeAtomically('/git/lab.age', (await files.readText('/git/lab.age'))!, 0o644);
    expect(await open('bob', both).read()).toEqual(bundle);
    await open('bob', ['bob']).encryptAndSave(bundle);
    await expect(open('alice', ['bob']).read()).rejects.toMatchObject({ code: 'talos/secrets-locked' });
  });

  it('keep a copy in the state directory that this computer cannot decrypt', async () => {
    const { open, bundle, files } = await team();
    const forAlice = (await files.readText('/alice/secrets.age'))!;
    await files.writeAtomically('/bob/secrets.age', forAlice, 0o600);
    await open('alice', ['alice', 'bob']).encryptAndSave(bundle);
    const bob = open('bob', ['alice', 'bob']);
    await bob.encryptAndSave((await bob.read())!);
    expect(await files.readText('/bob/secrets.age.unreadable')).toBe(forAlice);
  });

  it('share an unfinished CA rotation', async () => {
    const { open, bundle } = await team();
    const rotation = { authority: 'osCa', from: bundle.osCa, to: bundle.etcdCa } as const;
    await open('alice', ['alice', 'bob']).encryptAndSave(bundle);
    await open('alice', ['alice', 'bob']).saveRotation(rotation);
    expect(await open('bob', ['alice', 'bob']).rotation()).toEqual(rotation);
  });

  it.each(['osCa', 'kubernetesCa'] as const)(
    'are refused from a file that predates the rotation of %s',
    async (name) => {
      const { open, bundle, files, ...ports } = await team();
      const both = ['alice', 'bob'];
      await open('alice', both).encryptAndSave(bundle);
      const committed = (await files.readText('/git/lab.age'))!;
      await files.writeAtomically('/bob/secrets.age', committed, 0o600);
      await ports.clock.sleep(minutes(1));
      const rotated = { ...bundle, [name]: await createClusterCa(name, ports) };
      await open('alice', both).encryptAndSave(rotated);
      // A state directory that is behind the file is normal after a pull.
      expect(await open('bob', both).read()).toEqual(rotated);
      await files.writeAtomically('/git/lab.age', committed, 0o644);
      await expect(open('alice', both).read()).rejects.toMatchObject({ code: 'rack/secrets-file-outdated' });
      await files.writeAtomically('/git/lab.age', (await files.readText('/alice/secrets.age'))!, 0o644);
      expect(await open('alice', both).read()).toEqual(rotated);
    },
  );

  it.each([
    ['rack/not-a-recipient', ['bob']],
    ['talos/recipient-invalid', ['alice', `age1${'q'.repeat(58)}`]],
  ])('are left unchanged on %s', async (code, recipients) => {
    const { open, bundle, files } = await team();
    await expect(open('alice', recipients).encryptAndSave(bundle)).rejects.toMatchObject({ code });
    expect([await open('alice').read(), await files.readText('/git/lab.age')]).toEqual([bundle, undefined]);
  });

  it("are refused beside the state of another cluster's secrets", async () => {
    const { open } = await team();
    await open('bob', ['alice', 'bob']).mint();
    await expect(open('alice', ['alice', 'bob']).read()).rejects.toMatchObject({
      code: 'rack/secrets-of-other-cluster',
    });
  });
});
