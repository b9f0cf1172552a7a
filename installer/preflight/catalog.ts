import { addressChecks } from './address-checks.ts';
import type { MachineCheck, RackCheck } from './check.ts';
import { diskChecks } from './disk-checks.ts';
import { encryptionChecks } from './encryption-checks.ts';
import { hardwareChecks } from './hardware-checks.ts';
import { identityChecks } from './identity-checks.ts';
import { imageChecks } from './image-checks.ts';
import { linkChecks } from './link-checks.ts';
import { mirrorCheck } from './mirror-check.ts';
import { rackChecks } from './rack-checks.ts';

/** All preflight checks of a machine, in display order. Released ids never change. */
export const machineChecks: readonly MachineCheck[] = [
  ...identityChecks,
  ...hardwareChecks,
  ...imageChecks,
  ...diskChecks,
  mirrorCheck,
  ...encryptionChecks,
  ...linkChecks,
  ...addressChecks,
];

/** All preflight checks by id. */
export const catalog: ReadonlyMap<string, MachineCheck | RackCheck> = new Map(
  [...rackChecks, ...machineChecks].map((check) => [check.id, check]),
);
