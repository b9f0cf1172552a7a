import { dirname, resolve } from 'node:path';
import { backupDirectoryIn } from '../../../agent/etcd/backup/backup-deps.ts';
import { findBackups } from '../../../agent/etcd/backup/list-backups.ts';
import { rekeyBackup } from '../../../agent/etcd/backup/rekey-backup.ts';
import { type ExitCode, Fault } from '../../../core/fault.ts';
import { rekeyAgeFile } from '../../../rack/file/age-file.ts';
import { noSecrets, readIdentities } from '../../../rack/index.ts';
import { ensureIdentity } from '../../../rack/memory/secrets/age-identities.ts';
import { recipientsFor } from '../../../rack/memory/secrets/shared-secrets.ts';
import { ageRecipientOf } from '../../../talos/keys/secrets/encrypt-secrets.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { identityPathOf } from '../../session/paths/state-paths.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { lockRack } from '../../session/rack/lock-rack.ts';
import type { World } from '../../session/world.ts';
import type { SecretsFlags } from './secrets.ts';

/** Prints this user's age public key, and generates the identity if there is none. */
export const printPublicKey = (world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const path = identityPathOf(world.env);
    await world.files.makeDirectory(dirname(path), 0o700);
    printLines(world, [await ageRecipientOf(await ensureIdentity(path, path, world.files))]);
    return 0;
  });

/**
 * Encrypts the cluster secrets, an age `variablesFile` and the local backups to the rack file's recipients, and prints each file. Exits with 2
 * if a backup could not be decrypted.
 */
export const rekey = (rackPath: string, flags: SecretsFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const { stateDirectory, identityPath, sharedSecrets } = place;
    const rack = place.rackFile.spec.name;
    await world.files.makeDirectory(stateDirectory, 0o700);
    const lock = await lockRack(stateDirectory, world);
    try {
      const secrets = secretsAt(place, world);
      const [bundle, rotation] = [await secrets.read(), await secrets.rotation()];
      if (bundle === undefined) throw noSecrets({ rack, path: secrets.path });
      // The rotation first: once the shared secrets exist, it is read from beside them.
      if (rotation !== undefined) await secrets.saveRotation(rotation);
      await secrets.encryptAndSave(bundle);
      printLines(world, [secrets.path]);
      const identities = await readIdentities(identityPath, world.files);
      const recipients = await recipientsFor(identities, sharedSecrets);
      const { variablesFile } = place.rackFile.spec;
      const variables = variablesFile && resolve(place.directory, variablesFile);
      if (variables && (await rekeyAgeFile(variables, { identities, recipients }, world.files)))
        printLines(world, [variables]);
      let exitCode: ExitCode = 0;
      for (const { path } of await findBackups({ rack, folder: backupDirectoryIn(stateDirectory) }, world)) {
        try {
          await rekeyBackup(path, { identities, recipients }, world);
          printLines(world, [path]);
        } catch (thrown) {
          if (!(thrown instanceof Fault) || thrown.code !== 'talos/secrets-locked') throw thrown;
          world.err.write(`warning: ${path} cannot be decrypted with your identity and was left as it is\n`);
          exitCode = 2;
        }
      }
      return exitCode;
    } finally {
      await lock.release();
    }
  });
