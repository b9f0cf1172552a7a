import { defineFault, Fault } from '../../core/fault.ts';
import type { Files } from '../../core/ports.ts';

const ageFailed = defineFault<{ file: string }>('installer/age-failed', {
  kind: 'operator',
  exitCode: 4,
  title: ({ file }) => `${file} is encrypted with age, and none of your identities decrypts it`,
  state: () => 'Nothing was started, and the file is unchanged.',
  remedy: () =>
    'Restore the age key or set SOPS_AGE_KEY_FILE. In a team, have a colleague add your public key and run rackwright secrets rekey.',
});

export const isAgeEncrypted = (text: string): boolean =>
  text.trimStart().startsWith('-----BEGIN AGE ENCRYPTED FILE-----');

/** Decrypts an armored age file. Throws `installer/age-failed`. */
export async function decryptAgeFile(
  { name, text }: { readonly name: string; readonly text: string },
  identities: readonly string[],
): Promise<string> {
  const { decryptSecrets } = await import('../../talos/keys/secrets/encrypt-secrets.ts');
  return decryptSecrets(text, identities.join('\n')).catch((thrown: unknown) => {
    throw thrown instanceof Fault ? ageFailed({ file: name }) : thrown;
  });
}

/** Encrypts a file to other recipients, if it is an armored age file. Returns whether it is. */
export async function rekeyAgeFile(
  path: string,
  { identities, recipients }: { readonly identities: readonly string[]; readonly recipients: readonly string[] },
  files: Pick<Files, 'readText' | 'writeAtomically'>,
): Promise<boolean> {
  const text = (await files.readText(path)) ?? '';
  if (!isAgeEncrypted(text)) return false;
  const { encryptSecrets } = await import('../../talos/keys/secrets/encrypt-secrets.ts');
  const plain = await decryptAgeFile({ name: path, text }, identities);
  await files.writeAtomically(path, await encryptSecrets(plain, recipients), 0o644);
  return true;
}
