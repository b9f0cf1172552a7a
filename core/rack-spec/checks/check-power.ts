import type { RackFileSpec } from '../rack-spec.ts';
import type { ReportIssue } from './report-issue.ts';

/** Checks that Wake-on-LAN and shared BMCs can identify their machines. */
export function checkPower({ machines }: RackFileSpec, refuse: ReportIssue): void {
  const byBmc = Map.groupBy(machines, ({ bmc }) => bmc?.address);
  for (const [index, { power, mac, bmc, uuid }] of machines.entries()) {
    const path = ['machines', index];
    if (power?.wakeOnLan === true && mac === undefined)
      refuse(
        [...path, 'power', 'wakeOnLan'],
        'requires a MAC address, but the entry has none; allowed: together with mac',
      );
    const isShared = bmc !== undefined && (byBmc.get(bmc.address)?.length ?? 0) > 1;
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
