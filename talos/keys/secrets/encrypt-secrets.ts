import { armor, Decrypter, Encrypter, generateIdentity, identityToRecipient } from 'age-encryption';
import { defineFault, Fault } from '../../../core/fault.ts';

const decryptionFailed = defineFault('talos/secrets-locked', {
  kind: 'operator',
  title: () => 'Cannot decrypt the secrets: the age identity is wrong or the data is corrupt',
  state: () => 'Nothing was changed.',
  remedy: () => 'Use the age identity that they were encrypted with, or restore both from a backup.',
});

const recipientInvalid = defineFault<{ recipient: string }>('talos/recipient-invalid', {
  kind: 'operator',
  exitCode: 4,
  title: ({ recipient }) => `${recipient} is not a valid age public key`,
  state: () => 'Nothing was encrypted.',
  remedy: () => 'Correct it in secrets.recipients. Its owner can print it with rackwright secrets public-key.',
});

/** Generates an age identity (`AGE-SECRET-KEY-…`), the private key that decrypts the secrets. */
export const createAgeIdentity = (): Promise<string> => generateIdentity();

/** The public key (`age1…`) of an identity. */
export const ageRecipientOf = (identity: string): Promise<string> => identityToRecipient(identity);

/** Who can decrypt: one identity, or a list of identities and public keys. */
type Readers = string | readonly string[];

/** Encrypts a text as armored age (age-encryption.org/v1). Fault `talos/recipient-invalid`. */
export async function encryptSecrets(text: string, to: Readers): Promise<string> {
  return armor.encode(await (await encrypterTo(to)).encrypt(text));
}

/** Like `encryptSecrets`, but streams binary age, for data too large for memory. Faults from `content` propagate. */
export async function* encryptStream(
  content: AsyncIterable<Uint8Array>,
  to: Readers,
): AsyncGenerator<Uint8Array, void, undefined> {
  yield* await (await encrypterTo(to)).encrypt(ReadableStream.from(content));
}

async function encrypterTo(to: Readers): Promise<Encrypter> {
  const encrypter = new Encrypter();
  const recipients = await Promise.all(
    [to].flat().map(async (one) => (one.startsWith('age1') ? one : ageRecipientOf(one))),
  );
  for (const recipient of new Set(recipients)) {
    try {
      encrypter.addRecipient(recipient);
    } catch (cause) {
      throw recipientInvalid({ recipient }, { cause });
    }
  }
  return encrypter;
}

/**
 * Decrypts armored age. `identities` is a single identity or the text of a key file, with comments, as age-keygen and
 * SOPS use. Throws `talos/secrets-locked` if no identity matches or the text was modified.
 */
export async function decryptSecrets(encrypted: string, identities: string): Promise<string> {
  try {
    // Decrypted as a stream, because returning a string makes the library load Node's HTTP client.
    const opened = await decrypterWith(identities).decrypt(ReadableStream.from([armor.decode(encrypted)]));
    return Buffer.concat(await Array.fromAsync(opened)).toString();
  } catch {
    // The cause is dropped, because it might quote a secret.
    throw decryptionFailed(undefined);
  }
}

/** Decrypts the output of `encryptStream`. Data yielded before `talos/secrets-locked` is authentic but incomplete. */
export async function* decryptStream(
  encrypted: AsyncIterable<Uint8Array>,
  identities: string,
): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    yield* await decrypterWith(identities).decrypt(ReadableStream.from(encrypted));
  } catch (thrown) {
    throw thrown instanceof Fault ? thrown : decryptionFailed(undefined);
  }
}

function decrypterWith(identities: string): Decrypter {
  const decrypter = new Decrypter();
  for (const line of identities.split('\n').map((one) => one.trim())) {
    if (line !== '' && !line.startsWith('#')) decrypter.addIdentity(line);
  }
  return decrypter;
}
