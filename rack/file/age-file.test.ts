import { expect, it } from 'vitest';
import type { ConfigPatchSpec } from '../../core/rack-spec/rack-spec.ts';
import { ageRecipientOf, createAgeIdentity, encryptSecrets } from '../../talos/keys/secrets/encrypt-secrets.ts';
import { rekeyAgeFile } from './age-file.ts';
import { loadFromMemory, refusalOf, smallRack } from './memory-rack.fixture.ts';

const rack = `${smallRack}variablesFile: v.age\npatches: { all: [{ inline: { machine: { env: { A: '\${A}' } } } }] }\n`;
const as = (identity: string) => ({ identities: async () => [identity] });

it('reads an age variablesFile only with the identity of a recipient, until it is rekeyed', async () => {
  const [first, second] = [await createAgeIdentity(), await createAgeIdentity()];
  const beside = { 'v.age': await encryptSecrets('A: hunter2', first) };
  const filled = async (identity: string) =>
    ((await loadFromMemory(rack, beside, as(identity))).spec.patches?.all?.[0] as ConfigPatchSpec).filled?.reveal();
  expect(await filled(first)).toContain('hunter2');
  expect((await refusalOf(rack, beside, as(second))).code).toBe('installer/age-failed');

  const files = {
    readText: async () => beside['v.age'],
    writeAtomically: async (_: string, text: unknown) => void Object.assign(beside, { 'v.age': text }),
  };
  await rekeyAgeFile('v.age', { identities: [first], recipients: [await ageRecipientOf(second)] }, files);
  expect(await filled(second)).toContain('hunter2');
  expect((await refusalOf(rack, beside, as(first))).code).toBe('installer/age-failed');
});
