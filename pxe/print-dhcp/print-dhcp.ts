import type { AvailableBootFiles, BootMethod } from '../decision/decide-boot.ts';
import { type BootClass, bootClasses } from './boot-class.ts';
import type { DhcpServerKind } from './dhcp-server-kinds.ts';
import { printDnsmasq } from './print-dnsmasq.ts';
import { printIsc } from './print-isc.ts';
import { printKea } from './print-kea.ts';
import { printRouteros } from './print-routeros.ts';
import { printWindows } from './print-windows.ts';

const printers = {
  isc: printIsc,
  kea: printKea,
  dnsmasq: printDnsmasq,
  windows: printWindows,
  routeros: printRouteros,
} satisfies Record<DhcpServerKind, (classes: readonly BootClass[]) => string>;

/** Renders the configuration that makes an external DHCP server offer Rackwright's boot files. */
export function printDhcp(
  kind: DhcpServerKind,
  offers: AvailableBootFiles,
  serverAddress: string,
  through?: BootMethod,
): string {
  return printers[kind](bootClasses(offers, serverAddress, through));
}
