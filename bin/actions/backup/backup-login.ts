import type { ExitCode } from '../../../core/fault.ts';
import { saveBucketCredentials } from '../../../rack/index.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { storeRackSecret } from '../../session/rack/store-rack-secret.ts';
import { readPasswordFile } from '../../session/read-password-file.ts';
import type { World } from '../../session/world.ts';

export interface BucketLoginFlags {
  readonly state?: string;
  readonly keyId: string;
  readonly secretFile: string;
}

export const backupLogin = (rackPath: string, flags: BucketLoginFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const login = { keyId: flags.keyId, secret: await readPasswordFile(flags.secretFile, world) };
    await storeRackSecret(place, world, () => saveBucketCredentials(place, login, world.files));
    return 0;
  });
