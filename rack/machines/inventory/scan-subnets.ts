import pLimit from 'p-limit';
import type { Clock } from '../../../core/ports.ts';
import { isHostOf, parseIpv4Subnet, renderIpv4 } from '../../../core/values/ipv4.ts';
import { type Millis, millis } from '../../../core/values/millis.ts';
import { isPrivateSubnet } from '../../../core/values/special-ipv4.ts';
import { scanInvalid, scanTooLarge, scanUnconfirmed } from './scan-faults.ts';

/** Probes each address and calls `inspect` for those that respond. Resolves when the scan is complete. */
export type SubnetScan = (inspect: (address: string) => Promise<unknown>, signal: AbortSignal) => Promise<void>;

export interface ScanOptions {
  readonly ranges: readonly string[];
  /** Ranges confirmed with `--confirm-scan`. */
  readonly confirmed: readonly string[];
}

export interface ScanPorts {
  readonly clock: Pick<Clock, 'sleep'>;
  /** Rejects after a short timeout if the address does not respond. */
  readonly knock: (address: string, signal: AbortSignal) => Promise<unknown>;
}

/** A /20. Larger ranges need confirmation. */
const confirmAbove = 4096;
/** A /16, the largest range that can be scanned. */
const most = 65_536;
/** The delay between probes and the number in flight, both well below the limits of switches and firewalls. */
const probeInterval: Millis = millis(5);
const inFlight = 64;

/**
 * Lists the host addresses in these ranges. Faults: `installer/scan-invalid`, `installer/scan-too-large`, and
 * `installer/scan-unconfirmed` for a public or large range that was not confirmed.
 */
export function addressesToScan({ ranges, confirmed }: ScanOptions): readonly string[] {
  const addresses = new Set<string>();
  for (const range of ranges) {
    const subnet = parseIpv4Subnet(range);
    if (subnet === undefined) throw scanInvalid({ range });
    const count = 2 ** (32 - subnet.prefixLength);
    if (count > most) throw scanTooLarge({ range, count, most });
    const why = isPrivateSubnet(subnet) ? 'large' : 'public';
    if ((why === 'public' || count > confirmAbove) && !confirmed.includes(range))
      throw scanUnconfirmed({ range, count, why });
    for (let value = subnet.network; value < subnet.network + count; value += 1) {
      if (isHostOf(subnet, value)) addresses.add(renderIpv4(value));
    }
  }
  return [...addresses];
}

/** A /22, enough for a rack and its neighbours. */
const maxNearby = 1024;

/**
 * The host addresses of the rack's subnet, where machines booted by other means may be in maintenance mode. Empty if
 * the subnet is public or large enough to need an explicit `--scan`.
 */
export function addressesNearby(subnet: string): readonly string[] {
  const range = parseIpv4Subnet(subnet);
  const isSmall = range !== undefined && 2 ** (32 - range.prefixLength) <= maxNearby;
  return isSmall && isPrivateSubnet(range) ? addressesToScan({ ranges: [subnet], confirmed: [] }) : [];
}

/** Scans these addresses with bounded rate and concurrency. An unreachable address is not an error. */
export function subnetScan(addresses: readonly string[], { clock, knock }: ScanPorts): SubnetScan {
  return async (inspect, signal) => {
    let turn: Promise<void> = Promise.resolve();
    await pLimit(inFlight).map(addresses, async (address) => {
      if (signal.aborted) return;
      turn = turn.then(() => clock.sleep(probeInterval, signal));
      await turn;
      const answers = await knock(address, signal).then(
        () => true,
        () => false,
      );
      // `inspect` reports its own results and errors.
      if (answers) await inspect(address).catch(() => undefined);
    });
  };
}
