import type { RackFileSpec } from '../rack-spec.ts';
import type { ReportIssue } from './report-issue.ts';

/** Checks that Wake-on-LAN and shared BMCs can identify their machines. */
export function checkPower({ machines }: RackFileSpec, refuse: ReportIssue): void {
  for (const [index, { power, mac, bmc, uuid }] of machines.entries()) {
    const path = ['machines', index];
    if (power?.wakeOnLan === true && mac === undefined)
      refuse(
        [...path, 'power', 'wakeOnLan'],
        'requires a MAC address, but the entry has none; allowed: together with mac',
      );
    const isShared = bmc !== undefined && machines.some((one, at) => at !== index && one.bmc?.address === bmc.address);
    if (!isShared) continue;
    if (bmc.through === 'ipmi')
      refuse(
        [...path, 'bmc', 'address'],
        `${bmc.address} is used twice; with ipmi each machine needs its own BMC address`,
      );
    else if (uuid === undefined)
      refuse([...path, 'uuid'], `is missing; BMC ${bmc.address} manages several machines and identifies them by UUID`);
  }
}
