import type { NetworkInterface } from '../core/ports.ts';
import { interfaceRefused } from './pxe-faults.ts';

/**
 * Rejects a wireless interface, or one with the default route, unless it is in `allowed`. Such an interface reaches an
 * office network, the internet or nearby devices, where an offer could boot the wrong machine. Fault
 * `pxe/interface-refused`.
 */
export function checkInterface(one: NetworkInterface, allowed: readonly string[]): void {
  if (allowed.includes(one.name)) return;
  if (one.isWireless === true) throw interfaceRefused({ name: one.name, why: 'wireless' });
  if (one.hasDefaultRoute === true) throw interfaceRefused({ name: one.name, why: 'default-route' });
}
