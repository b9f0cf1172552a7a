import type { RackFileSpec } from '../rack-spec.ts';
import { classOf } from '../resolve-classes.ts';
import { isoOf, usesVirtualMedia } from '../virtual-media.ts';
import type { ReportIssue } from './report-issue.ts';

/** Checks that each machine that boots from virtual media has a Redfish BMC and exactly one ISO. */
export function checkVirtualMedia(spec: RackFileSpec, refuse: ReportIssue): void {
  for (const [name, one] of Object.entries(spec.classes ?? {}))
    if (one.selector !== undefined && usesVirtualMedia(spec, one))
      refuse(
        ['classes', name, 'selector'],
        'selects machines without a known BMC, which cannot boot from virtual media; allowed: another boot.through for this class',
      );
  for (const [index, entry] of spec.machines.entries()) {
    const path = ['machines', index];
    const of = classOf(spec, entry);
    const machine = { architecture: entry.architecture ?? of?.architecture, boot: { ...of?.boot, ...entry.boot } };
    if (!usesVirtualMedia(spec, machine)) {
      if (entry.boot?.iso !== undefined)
        refuse([...path, 'boot', 'iso'], 'has no effect on a network boot; allowed: with boot.through: virtual-media');
    } else if (entry.bmc?.through !== 'redfish' || entry.power !== undefined)
      refuse([...path, 'bmc'], 'must be a Redfish BMC, without a power key, to boot from virtual media');
    else if (isoOf(spec, machine) === undefined)
      refuse(
        [...path, 'architecture'],
        'does not select one ISO; allowed: an architecture that boot.virtualMedia.iso or boot.assets has, or boot.iso',
      );
  }
}
