import { dirname } from 'node:path';
import type { Clock, Files, Random } from '../../../core/ports.ts';
import { type AuthorityCertificates, checkSecrets, type TalosKeys, type TalosSecrets } from '../../../talos/index.ts';
import { ensureIdentity, readIdentities, readPrivate } from './age-identities.ts';
import { type CaRotation, trustingBoth } from './ca-rotation.ts';
import { certificateList, certificatesOf, type SealedKeys } from './certificate-list.ts';
import { identityMissing } from './secrets-faults.ts';

/** The keys of one cluster, which can be read without what makes new ones: on disk only sealed, opened only in memory. */
export interface ClusterSecrets {
  readonly path: string;
  /** `undefined` when none were minted yet. Faults: `installer/secrets-too-open`, `installer/identity-missing`, `talos/secrets-locked`. */
  read(): Promise<TalosSecrets | undefined>;
  /** The certificates in them, without opening any key where the list beside them is theirs. Faults of `read`. */
  certificates(): Promise<AuthorityCertificates | undefined>;
  /** Makes new ones and seals them; the file appears whole or not at all. */
  mint(): Promise<void>;
  /** Seals those of a cluster that exists. Faults of `read`, and those of secrets that are good for nothing. */
  seal(secrets: TalosSecrets): Promise<void>;
  /** An admin's client certificate for the Talos API, made once per process; `undefined` before `mint`. */
  keys(): Promise<TalosKeys | undefined>;
  /** The rotation that was begun and not finished. Faults of `read`. */
  rotation(): Promise<CaRotation | undefined>;
  /** Seals it; `undefined` when it is finished, and the old key is to be forgotten. */
  keepRotation(rotation: CaRotation | undefined): Promise<void>;
}

export interface ClusterSecretsOptions {
  /** The sealed file. */
  readonly path: string;
  /** The age identity that opens it, in the form of SOPS and age-keygen; made when there is none. */
  readonly identityPath: string;
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
}

export function clusterSecrets({ path, identityPath, files, clock, random }: ClusterSecretsOptions): ClusterSecrets {
  let opened: TalosSecrets | undefined;
  let keysAskedAt = 0;
  let keys: Promise<TalosKeys> | undefined;
  const list = certificateList(dirname(path), { files, clock });

  const rotationPath = `${dirname(path)}/rotation.age`;

  const look = async (file = path): Promise<SealedKeys | undefined> => {
    const sealed = await readPrivate(file, files);
    if (sealed === undefined) return undefined;
    const identities = await readIdentities(identityPath, files);
    if (identities.length === 0) throw identityMissing({ path, identityPath });
    return { sealed, identities };
  };

  const open = async ({ sealed, identities }: SealedKeys) => {
    const { openSecrets } = await import('../../../talos/keys/secrets/seal-secrets.ts');
    const { parseSecretsFile } = await import('../../../talos/keys/secrets/secrets-file.ts');
    const secrets = parseSecretsFile(await openSecrets(sealed, identities.join('\n')));
    checkSecrets(secrets, clock);
    opened = secrets;
    return secrets;
  };

  const read = async () => {
    if (opened !== undefined) return opened;
    const found = await look();
    return found && open(found);
  };

  const seal = async (secrets: TalosSecrets) => {
    checkSecrets(secrets, clock);
    const { sealSecrets } = await import('../../../talos/keys/secrets/seal-secrets.ts');
    const { renderSecretsFile } = await import('../../../talos/keys/secrets/secrets-file.ts');
    const sealer = await ensureIdentity(path, identityPath, files);
    const identities = await readIdentities(identityPath, files);
    const sealed = await sealSecrets(renderSecretsFile(secrets), sealer);
    await files.writeAtomically(path, sealed, 0o600);
    [opened, keys] = [undefined, undefined];
    await list.keep(certificatesOf(secrets), { sealed, identities });
  };

  const rotation = async () => {
    const found = await look(rotationPath);
    if (found === undefined || found.sealed === '') return undefined;
    const { openSecrets } = await import('../../../talos/keys/secrets/seal-secrets.ts');
    return JSON.parse(await openSecrets(found.sealed, found.identities.join('\n'))) as CaRotation;
  };

  return {
    path,
    read,
    async certificates() {
      if (opened !== undefined) return certificatesOf(opened);
      const found = await look();
      if (found === undefined) return undefined;
      const listed = await list.read(found);
      if (listed !== undefined) return listed;
      const certificates = certificatesOf(await open(found));
      await list.keep(certificates, found);
      return certificates;
    },
    async mint() {
      const { createSecrets } = await import('../../../talos/keys/secrets/create-secrets.ts');
      await seal(await createSecrets({ clock, random }));
    },
    seal,
    rotation,
    async keepRotation(next) {
      const { sealSecrets } = await import('../../../talos/keys/secrets/seal-secrets.ts');
      const sealer = await ensureIdentity(path, identityPath, files);
      await files.writeAtomically(
        rotationPath,
        next === undefined ? '' : await sealSecrets(JSON.stringify(next), sealer),
        0o600,
      );
      keys = undefined;
    },
    async keys() {
      const secrets = await read();
      if (secrets === undefined) return undefined;
      // A certificate that was made before the clock was set back may not have begun yet, and neither may its authority.
      if (clock.now().getTime() < keysAskedAt) keys = undefined;
      keysAskedAt = clock.now().getTime();
      keys ??= import('../../../talos/keys/certificates/client-certificate.ts').then(async ({ createAdminKeys }) =>
        createAdminKeys(trustingBoth(secrets, await rotation()), { clock, random }),
      );
      return keys;
    },
  };
}
