import { describe, expect, it } from 'vitest';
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

  it('share an unfinished CA rotation', async () => {
    const { open, bundle } = await team();
    const rotation = { authority: 'osCa', from: bundle.osCa, to: bundle.etcdCa } as const;
    await open('alice', ['alice', 'bob']).encryptAndSave(bundle);
    await open('alice', ['alice', 'bob']).saveRotation(rotation);
    expect(await open('bob', ['alice', 'bob']).rotation()).toEqual(rotation);
  });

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
