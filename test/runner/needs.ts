import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pythonWith } from '../peers/python-with.ts';

/** A prerequisite of a suite, and where to get it. */
export interface Need {
  readonly what: string;
  readonly from: string;
  isPresent(): boolean;
}

export const root: Need = { what: 'root', from: 'sudo', isPresent: () => process.getuid?.() === 0 };

export function pythonModule(name: string, from: string): Need {
  return { what: `the Python module ${name}`, from, isPresent: () => pythonWith(name) !== undefined };
}

/** The DHCP tests run their hosts in network namespaces. */
export function dhcpPeers(): Need[] {
  return [
    root,
    binary('ip', 'iproute2'),
    binary('setpriv', 'util-linux'),
    binary('busybox', 'busybox-static'),
    binary('dhclient', 'isc-dhcp-client'),
    binary('dhcrelay', 'isc-dhcp-relay'),
    binary('dnsmasq', 'dnsmasq-base'),
    binary('nft', 'nftables'),
    binary('sysctl', 'procps'),
    binary('kea-dhcp4', 'kea-dhcp4-server'),
    binary('tshark', 'tshark'),
    binary('apt-get', 'a Debian, for its isc-dhcp-server'),
    binary('dpkg-deb', 'dpkg'),
  ];
}

/** Third-party BMC simulators. */
export function bmcSimulators(): Need[] {
  return [
    binary('ipmitool', 'ipmitool'),
    binary('ipmi_sim', 'openipmi'),
    pythonModule('sushy_tools', 'sushy-tools on PyPI'),
  ];
}

/** Tools that sign UKIs for the signature tests. */
export function signers(): Need[] {
  return [binary('sbsign', 'sbsigntool'), binary('openssl', 'openssl')];
}

export function binary(name: string, from: string): Need {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/sbin'];
  return { what: name, from, isPresent: () => folders.some((folder) => canAccess(join(folder, name), constants.X_OK)) };
}

export function file(path: string, from: string): Need {
  return { what: path, from, isPresent: () => canAccess(path, constants.R_OK) };
}

function canAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}
