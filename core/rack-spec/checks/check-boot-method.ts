import type { RackFileSpec } from '../rack-spec.ts';
import type { ReportIssue } from './report-issue.ts';

/**
 * Rejects boot methods that cannot work with the DHCP mode, so that they fail validation instead of failing at boot.
 */
export function checkBootMethod({ boot, classes = {}, machines }: RackFileSpec, refuse: ReportIssue): void {
  const { dhcp } = boot;
  const own = [
    ...Object.entries(classes).map(([name, one]) => ({ path: ['classes', name, 'boot'], way: one.boot })),
    ...machines.map((one, index) => ({ path: ['machines', index, 'boot'], way: one.boot })),
  ];
  const configs = [
    { path: ['boot'], config: boot.maintenanceConfig },
    ...Object.entries(classes).map(([name, one]) => ({ path: ['classes', name], config: one.maintenanceConfig })),
    ...machines.map((one, index) => ({ path: ['machines', index], config: one.maintenanceConfig })),
  ];
  for (const { path, config } of configs) {
    if (dhcp === 'firmware' && config !== undefined && config.length > 0)
      refuse(
        [...path, 'maintenanceConfig'],
        'requires iPXE, which gets no address with boot.dhcp: firmware; allowed: none',
      );
  }
  for (const { path, way } of [{ path: ['boot'], way: boot }, ...own]) {
    if (dhcp === 'firmware' && way?.through === 'ipxe')
      refuse(
        [...path, 'through'],
        'is ipxe, which gets no address with boot.dhcp: firmware; allowed: auto, uefi-http, uefi-tftp',
      );
    if (dhcp === 'off' && way?.localDisk !== undefined && way.localDisk !== 'silence')
      refuse([...path, 'localDisk'], 'requires DHCP replies from Rackwright, but boot.dhcp is off; allowed: silence');
  }
  if (dhcp !== 'off') return;
  for (const { path, way } of own) {
    if (way?.through !== undefined && way.through !== boot.through && way.through !== 'virtual-media')
      refuse(
        [...path, 'through'],
        `is ${way.through}, but with boot.dhcp: off an external server gives all machines the same boot method; allowed: ${boot.through}`,
      );
  }
}
