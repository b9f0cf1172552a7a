import type { ExitCode } from '../../../core/fault.ts';
import { ensureMachine, savePowerLogin } from '../../../rack/index.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { storeRackSecret } from '../../session/rack/store-rack-secret.ts';
import { readPasswordFile } from '../../session/read-password-file.ts';
import type { World } from '../../session/world.ts';

export interface LoginFlags {
  readonly state?: string;
  readonly user: string;
  readonly passwordFile: string;
}

export const powerLogin = (
  names: readonly string[],
  rackPath: string,
  flags: LoginFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const machines = names.map((name) => ensureMachine(place.rackFile.spec, name).name);
    const login = { user: flags.user, password: await readPasswordFile(flags.passwordFile, world) };
    await storeRackSecret(place, world, () => savePowerLogin(place, { login, machines }, world.files));
    return 0;
  });
