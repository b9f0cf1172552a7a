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
import { type CaRotation, trustingBoth } from './ca-rotation.ts';
import { certificateList, certificatesOf, type EncryptedSecrets } from './certificate-list.ts';
import { identityMissing } from './secrets-faults.ts';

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
  /** The encrypted file. */
  readonly path: string;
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

  const rotationPath = `${dirname(path)}/rotation.age`;

  const readEncryptedFile = async (file = path): Promise<EncryptedSecrets | undefined> => {
    const encrypted = await readPrivate(file, files);
    if (encrypted === undefined) return undefined;
    const identities = await readIdentities(identityPath, files);
    if (identities.length === 0) throw identityMissing({ path, identityPath });
    return { sealed: encrypted, identities };
  };

  const decrypt = async ({ sealed: encrypted, identities }: EncryptedSecrets) => {
    const { decryptSecrets } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
    const { parseSecretsFile } = await import('../../../talos/keys/secrets/secrets-file.ts');
    const secrets = parseSecretsFile(await decryptSecrets(encrypted, identities.join('\n')));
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
    const { encryptSecrets } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
    const { renderSecretsFile } = await import('../../../talos/keys/secrets/secrets-file.ts');
    const identity = await ensureIdentity(path, identityPath, files);
    const identities = await readIdentities(identityPath, files);
    const encrypted = await encryptSecrets(renderSecretsFile(secrets), identity);
    await files.writeAtomically(path, encrypted, 0o600);
    [decrypted, keys] = [undefined, undefined];
    await list.keep(certificatesOf(secrets), { sealed: encrypted, identities });
  };

  const rotation = async () => {
    const found = await readEncryptedFile(rotationPath);
    if (found === undefined || found.sealed === '') return undefined;
    const { decryptSecrets } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
    return JSON.parse(await decryptSecrets(found.sealed, found.identities.join('\n'))) as CaRotation;
  };

  return {
    path,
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
      const { encryptSecrets } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
      const identity = await ensureIdentity(path, identityPath, files);
      await files.writeAtomically(
        rotationPath,
        next === undefined ? '' : await encryptSecrets(JSON.stringify(next), identity),
        0o600,
      );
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
