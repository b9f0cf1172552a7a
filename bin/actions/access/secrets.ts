import { resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import { decryptIfNeeded, exportSecrets, importSecrets, readSourceText } from '../../../rack/index.ts';
import { fileMissing } from '../../session/paths/file-missing.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { storeRackSecret } from '../../session/rack/store-rack-secret.ts';
import type { World } from '../../session/world.ts';

export interface SecretsFlags {
  readonly state?: string;
}

/** Copies cluster secrets between a plaintext file and the rack's encrypted store. */
type SecretsTransfer = (rackPath: string, secretsFile: string, flags: SecretsFlags, world: World) => Promise<ExitCode>;

/** Encrypts the secrets in `secretsFile` and stores them as the rack's cluster secrets. */
export const importSecretsFile: SecretsTransfer = (rackPath, secretsFile, flags, world) =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const path = resolve(world.workingDirectory, secretsFile);
    const written = await readSourceText(path, secretsFile, world.files);
    if (written === undefined) throw fileMissing({ path: secretsFile });
    const text = await decryptIfNeeded({ path, name: secretsFile, text: written }, world.runProgram);
    await storeRackSecret(place, world, async () => {
      const secrets = secretsAt(place, world);
      await importSecrets({ secrets, text });
      return secrets.path;
    });
    return 0;
  });

/** Writes the rack's cluster secrets to `secretsFile` in plaintext. */
export const exportSecretsFile: SecretsTransfer = (rackPath, secretsFile, flags, world) =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const path = resolve(world.workingDirectory, secretsFile);
    await exportSecrets({ spec: place.rackFile.spec, secrets: secretsAt(place, world), path }, world);
    world.out.write(`${path}\n`);
    return 0;
  });
