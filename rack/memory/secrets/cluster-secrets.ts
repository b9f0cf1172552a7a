import { dirname } from 'node:path';
import type { Clock, Files, Random } from '../../../core/ports.ts';
import {
  type CaCertificates,
  checkSecrets,
  type TalosKeys,
  type TalosLogin,
  type TalosSecrets,
} from '../../../talos/index.ts';
import { isExplicit, type TalosconfigChoice, talosconfigReader } from '../../access/read-talosconfig.ts';
import { ensureIdentity, readIdentities, readPrivate } from './age-identities.ts';
import { type CaRotation, hasNewerCa, trustingBoth } from './ca-rotation.ts';
import { certificateList, certificatesOf, type EncryptedSecrets } from './certificate-list.ts';
import { identityMissing, secretsDiffer, sharedSecretsOutdated } from './secrets-faults.ts';
import { recipientsFor, type SharedSecrets } from './shared-secrets.ts';

/**
 * The secrets of one cluster: encrypted on disk and decrypted only in memory. Reading them does not load the code that
 * generates them.
 */
export interface ClusterSecrets {
  readonly path: string;
  /**
   * Returns `undefined` if none have been generated. Faults: `installer/secrets-too-open`,
   * `installer/identity-missing`, `talos/secrets-locked`.
   */
  read(): Promise<TalosSecrets | undefined>;
  /** The CA certificates, without decrypting if the cached list is valid. Throws the same faults as `read`. */
  certificates(): Promise<CaCertificates | undefined>;
  /** Generates new secrets, encrypts them and writes the file atomically. */
  mint(): Promise<void>;
  /**
   * Encrypts and stores the secrets of an existing cluster. Throws the faults of `read`, and faults for invalid
   * secrets.
   */
  encryptAndSave(secrets: TalosSecrets): Promise<void>;
  /**
   * Credentials for the Talos API: an admin client certificate, issued once per process, or those of the talosconfig,
   * which can change. `undefined` if there are neither.
   */
  keys(): Promise<TalosKeys | undefined>;
  /** The talosconfig that the last `keys` came from, if any. */
  login(): TalosLogin | undefined;
  /** The CA rotation in progress, if any. Throws the same faults as `read`. */
  rotation(): Promise<CaRotation | undefined>;
  /** Stores the rotation encrypted. Pass `undefined` when it is finished, to discard the old key. */
  saveRotation(rotation: CaRotation | undefined): Promise<void>;
}

export interface ClusterSecretsOptions {
  /** The encrypted file in the state directory. */
  readonly path: string;
  readonly sharedSecrets?: SharedSecrets | undefined;
  /** The age key file, in the format of SOPS and age-keygen. It is created if missing. */
  readonly identityPath: string;
  /** Used for `keys` if the operator asked for it, or if there are no secrets. */
  readonly talosconfig?: TalosconfigChoice | undefined;
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
}

export function clusterSecrets(options: ClusterSecretsOptions): ClusterSecrets {
  const { path, identityPath, talosconfig, files, clock, random } = options;
  const readLogin = talosconfig && talosconfigReader(talosconfig, options);
  let login: TalosLogin | undefined;
  let decrypted: TalosSecrets | undefined;
  let keysRequestedAt = 0;
  let keys: Promise<TalosKeys> | undefined;
  const list = certificateList(dirname(path), { files, clock });

  const { sharedSecrets } = options;
  const ownFiles = { secrets: path, rotation: `${dirname(path)}/rotation.age` };
  const sharedFiles =
    sharedSecrets?.path === undefined
      ? undefined
      : { secrets: sharedSecrets.path, rotation: sharedSecrets.path.replace(/(\.age)?$/, '.rotation.age') };

  /** The files in the state directory serve until the shared ones exist. Git does not keep file modes. */
  const readEncryptedFile = async (kind: keyof typeof ownFiles = 'secrets'): Promise<EncryptedSecrets | undefined> => {
    const isShared = sharedFiles !== undefined && (await files.mode(sharedFiles.secrets)) !== undefined;
    const encrypted = await (isShared ? files.readText(sharedFiles[kind]) : readPrivate(ownFiles[kind], files));
    if (encrypted === undefined) return undefined;
    const identities = await readIdentities(identityPath, files);
    if (identities.length === 0) throw identityMissing({ path: isShared ? sharedFiles.secrets : path, identityPath });
    return { sealed: encrypted, identities };
  };

  /** Also replaces a copy in the state directory, which would otherwise keep the old keys and recipients. */
  const writeEncryptedFile = async (kind: keyof typeof ownFiles, text: string): Promise<EncryptedSecrets> => {
    const { encryptSecrets } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
    await ensureIdentity(path, identityPath, files);
    const identities = await readIdentities(identityPath, files);
    const encrypted = text === '' ? '' : await encryptSecrets(text, await recipientsFor(identities, sharedSecrets));
    if (sharedFiles !== undefined) await files.writeAtomically(sharedFiles[kind], encrypted, 0o600);
    if (sharedFiles === undefined || (await files.mode(path)) !== undefined)
      await files.writeAtomically(ownFiles[kind], encrypted, 0o600);
    return { sealed: encrypted, identities };
  };

  const decrypt = async ({ sealed: encrypted, identities }: EncryptedSecrets) => {
    const { decryptSecrets } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
    const { parseSecretsFile } = await import('../../../talos/keys/secrets/secrets-file.ts');
    const secrets = parseSecretsFile(await decryptSecrets(encrypted, identities.join('\n')));
    const own = sharedFiles && (await files.readText(path));
    if (sharedFiles !== undefined && own !== undefined && own !== encrypted) {
      const text = await decryptSecrets(own, identities.join('\n')).catch(() => undefined);
      // The next write would replace it, and nobody can tell which cluster's keys it holds.
      if (text === undefined) await files.writeAtomically(`${path}.unreadable`, own, 0o600);
      const [copy, paths] = [
        text === undefined ? secrets : parseSecretsFile(text),
        { shared: sharedFiles.secrets, own: path },
      ];
      if (copy.clusterId !== secrets.clusterId) throw secretsDiffer(paths);
      // The next write would replace the copy, which may be the only one with the key of a rotated CA.
      if (hasNewerCa(copy, secrets)) throw sharedSecretsOutdated(paths);
    }
    checkSecrets(secrets, clock);
    decrypted = secrets;
    return secrets;
  };

  const read = async () => {
    if (decrypted !== undefined) return decrypted;
    const found = await readEncryptedFile();
    return found && decrypt(found);
  };

  const encryptAndSave = async (secrets: TalosSecrets) => {
    checkSecrets(secrets, clock);
    const { renderSecretsFile } = await import('../../../talos/keys/secrets/secrets-file.ts');
    const written = await writeEncryptedFile('secrets', renderSecretsFile(secrets));
    [decrypted, keys] = [undefined, undefined];
    await list.keep(certificatesOf(secrets), written);
  };

  const rotation = async () => {
    const found = await readEncryptedFile('rotation');
    if (found === undefined || found.sealed === '') return undefined;
    const { decryptSecrets } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
    return JSON.parse(await decryptSecrets(found.sealed, found.identities.join('\n'))) as CaRotation;
  };

  return {
    path: sharedFiles?.secrets ?? path,
    read,
    async certificates() {
      if (decrypted !== undefined) return certificatesOf(decrypted);
      const found = await readEncryptedFile();
      if (found === undefined) return undefined;
      const listed = await list.read(found);
      if (listed !== undefined) return listed;
      const certificates = certificatesOf(await decrypt(found));
      await list.keep(certificates, found);
      return certificates;
    },
    async mint() {
      const { createSecrets } = await import('../../../talos/keys/secrets/create-secrets.ts');
      await encryptAndSave(await createSecrets({ clock, random }));
    },
    encryptAndSave,
    rotation,
    async saveRotation(next) {
      await writeEncryptedFile('rotation', next === undefined ? '' : JSON.stringify(next));
      keys = undefined;
    },
    login: () => login,
    async keys() {
      const usesLogin = login !== undefined || (talosconfig !== undefined && isExplicit(talosconfig));
      const secrets = usesLogin ? undefined : await read();
      if (secrets === undefined) {
        login = await readLogin?.();
        return login?.keys;
      }
      // After the clock is set back, the cached certificate and its CA may not be valid yet.
      if (clock.now().getTime() < keysRequestedAt) keys = undefined;
      keysRequestedAt = clock.now().getTime();
      keys ??= import('../../../talos/keys/certificates/client-certificate.ts').then(async ({ createAdminKeys }) =>
        createAdminKeys(trustingBoth(secrets, await rotation()), { clock, random }),
      );
      return keys;
    },
  };
}
