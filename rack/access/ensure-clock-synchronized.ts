import { defineFault } from '../../core/fault.ts';
import type { HostClock } from '../../core/ports.ts';

const clockNotSynchronized = defineFault('installer/own-clock-unset', {
  kind: 'operator',
  exitCode: 3,
  title: () => 'No certificate was issued: the clock of this host is not synchronized',
  state: () => 'Nothing was written.',
  remedy: () =>
    'Synchronize it with chrony or systemd-timesyncd, or pass --despite-clock if you have verified the time. With a wrong clock, the certificate is not yet valid or expires early.',
});

/**
 * Checks the system clock before a certificate is issued offline, with no other time source. Fault:
 * `installer/own-clock-unset`.
 */
export async function ensureClockSynchronized(host: HostClock): Promise<void> {
  if ((await host.isClockSynchronized()) === false) throw clockNotSynchronized({});
}
