import { isHostOf, parseIpv4, parseIpv4Subnet } from '../../values/ipv4.ts';
import { bootSettings, hasBootImage } from '../keys/boot.ts';
import { parseAddressRange } from '../keys/scalars.ts';
import type { RackFileSpec } from '../rack-spec.ts';
import { usesOnlyVirtualMedia } from '../virtual-media.ts';
import type { ReportIssue } from './report-issue.ts';

/** Checks that `boot`, if given, has one image source and an interface, and that the address pools match the DHCP mode. */
export function checkBoot(spec: RackFileSpec, refuse: ReportIssue): void {
  const { boot, network } = spec;
  const { uki, assets, dhcp, pool, relayedPools } = boot;
  const hasUki = uki.amd64 !== undefined || uki.arm64 !== undefined;
  if (hasBootImage(boot) && network.interface === undefined)
    refuse(['network', 'interface'], 'is missing; allowed: the interface to serve network boots on, or no boot');
  const isOmitted = JSON.stringify(boot) === JSON.stringify(bootSettings.parse({}));
  if (!isOmitted && !hasUki && assets === undefined && !usesOnlyVirtualMedia(spec))
    refuse(['boot', 'uki'], 'names no file; allowed: amd64, arm64 or both, or boot.assets instead');
  if (hasUki && assets !== undefined)
    refuse(['boot', 'assets'], 'cannot be combined with boot.uki; allowed: one of the two');
  const assignsAddresses = dhcp === 'full' || dhcp === 'firmware';
  if (assignsAddresses && pool === undefined)
    refuse(
      ['boot', 'dhcp'],
      `${dhcp} assigns addresses, but boot.pool is not set; allowed: a pool such as 10.0.0.100-10.0.0.199`,
    );
  if (!assignsAddresses && pool !== undefined)
    refuse(
      ['boot', 'pool'],
      `requires boot.dhcp full or firmware, but boot.dhcp is ${dhcp}; allowed: remove the pool or change boot.dhcp`,
    );
  if (dhcp !== 'full' && relayedPools.length > 0)
    refuse(['boot', 'relayedPools'], `requires boot.dhcp full, but boot.dhcp is ${dhcp}; allowed: remove the pools`);
  if (pool !== undefined) checkRange(['boot', 'pool'], pool, network.subnet, refuse);
  for (const [index, { addresses, subnet, gateway }] of relayedPools.entries()) {
    checkRange(['boot', 'relayedPools', index, 'addresses'], addresses, subnet, refuse);
    const range = parseIpv4Subnet(subnet);
    const value = gateway === undefined ? undefined : parseIpv4(gateway);
    if (range !== undefined && value !== undefined && !isHostOf(range, value))
      refuse(
        ['boot', 'relayedPools', index, 'gateway'],
        `is not a host address in ${subnet}; allowed: an address in that subnet`,
      );
  }
}

function checkRange(path: readonly (string | number)[], addresses: string, within: string, refuse: ReportIssue): void {
  const range = parseAddressRange(addresses);
  const subnet = parseIpv4Subnet(within);
  if (range === undefined || subnet === undefined) return;
  if (!isHostOf(subnet, range.first) || !isHostOf(subnet, range.last))
    refuse(path, `${addresses} extends outside ${within}; allowed: a range inside that subnet`);
}
