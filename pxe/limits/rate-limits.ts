import type { Emit } from '../../core/event.ts';
import type { Fact } from '../../core/machines/rack.ts';
import type { Clock, Endpoint } from '../../core/ports.ts';
import { type MacAddress, macOfBytes } from '../../core/values/mac-address.ts';
import { uuidOf } from '../decision/identify-client.ts';
import { decodeDhcp } from '../dhcp/decode-dhcp.ts';
import { type Rate, TokenBucket, TokenBuckets } from './token-buckets.ts';

export interface RateLimits {
  /** DHCP datagrams per MAC address. Two-step firmware sends four in its first second. */
  readonly dhcpPerMachine: Rate;
  /** DHCP datagrams from all unknown machines together. Sized for the first discovery of a whole datacenter hall. */
  readonly dhcpUnknownMachines: Rate;
  /** DHCP datagrams per port. A rack that powers on sends thousands at once. */
  readonly dhcpPerPort: Rate;
  /** Datagrams to the TFTP port, per source address. */
  readonly tftpPerAddress: Rate;
  readonly tftpPerPort: Rate;
  /** Events about dropped packets. */
  readonly dropEvents: Rate;
}

export const defaultRateLimits: RateLimits = {
  dhcpPerMachine: { burst: 16, perSecond: 4 },
  dhcpUnknownMachines: { burst: 4096, perSecond: 128 },
  dhcpPerPort: { burst: 16_384, perSecond: 8192 },
  tftpPerAddress: { burst: 64, perSecond: 16 },
  tftpPerPort: { burst: 8192, perSecond: 2048 },
  dropEvents: { burst: 32, perSecond: 2 },
};

/** Whether a machine is in the rack file, by MAC address or, failing that, by UUID. */
export type IsKnownMachine = (mac: MacAddress, uuid?: string) => boolean;

/** Offset of chaddr in a DHCP message (RFC 2131 section 2). */
const chaddrAt = 28;

/**
 * Rate-limits incoming datagrams; each admitted one uses a token. All drops of one flood have the same reason, so it is
 * shown once.
 */
export interface BootRateLimiter {
  dhcp(datagram: Uint8Array, from: Endpoint): boolean;
  tftp(from: Endpoint): boolean;
}

/**
 * Known machines are not throttled by unknown ones, nor by spoofing of their MAC address while the port limit holds.
 * Without `isNamed`, no machine counts as unknown.
 */
export function createBootRateLimiter(
  limits: RateLimits,
  clock: Pick<Clock, 'monotonic'>,
  emit: Emit,
  isNamed?: IsKnownMachine,
): BootRateLimiter {
  const machines = new TokenBuckets<number>(limits.dhcpPerMachine);
  const addresses = new TokenBuckets<string>(limits.tftpPerAddress);
  const unknownMachines = new TokenBucket(limits.dhcpUnknownMachines, clock.monotonic());
  const dhcpPort = new TokenBucket(limits.dhcpPerPort, clock.monotonic());
  const tftpPort = new TokenBucket(limits.tftpPerPort, clock.monotonic());
  const drop = (from: Endpoint, reason: string) => {
    emit({ type: 'packet.dropped', from: from.address, reason });
    return false;
  };
  return {
    dhcp: (datagram, from) => {
      const now = clock.monotonic();
      const mac = macIn(datagram);
      const hasOwn = machines.take(numberOf(datagram), now);
      if (hasOwn && isNamed?.(mac)) return true;
      const isAdmitted = hasOwn && (isNamed === undefined || unknownMachines.take(now));
      // Spoofed packets can use up a known machine's tokens. Packets with its identity then share the port's limit.
      if (isAdmitted || isNamed?.(mac) || isNamed?.(mac, uuidIn(datagram))) {
        return dhcpPort.take(now) || drop(from, 'DHCP rate limit exceeded on this port');
      }
      return drop(from, `DHCP rate limit exceeded by ${hasOwn ? 'unknown machines' : mac}`);
    },
    tftp: (from) => {
      const now = clock.monotonic();
      if (!addresses.take(from.address, now)) return drop(from, `TFTP rate limit exceeded by ${from.address}`);
      return tftpPort.take(now) || drop(from, 'TFTP rate limit exceeded on this port');
    },
  };
}

const macIn = (datagram: Uint8Array) => macOfBytes(datagram.subarray(chaddrAt, chaddrAt + 6));

/** Decodes the client's UUID. This is expensive, so it runs only for packets that would be dropped. */
function uuidIn(datagram: Uint8Array): string | undefined {
  const decoded = decodeDhcp(datagram);
  return decoded.kind === 'malformed' ? undefined : uuidOf(decoded.packet);
}

/** The MAC address as a number, which is a cheaper key than a string. */
function numberOf(datagram: Uint8Array): number {
  let number = 0;
  for (let at = chaddrAt; at < chaddrAt + 6; at += 1) number = number * 256 + (datagram[at] ?? 0);
  return number;
}

/**
 * Limits the facts and events per machine to its DHCP rate. Requests beyond that are still answered, because they may
 * be caused by spoofing, but are not reported.
 */
export function limitMachineEvents(
  { emit, observe }: { readonly emit: Emit; readonly observe: (fact: Fact) => void },
  rate: Rate,
  clock: Pick<Clock, 'monotonic'>,
): { readonly emit: Emit; readonly observe: (fact: Fact) => void } {
  const noted = new TokenBuckets<string>(rate);
  const isWithinLimit = (kind: string, mac: string) => noted.take(`${mac} ${kind}`, clock.monotonic());
  return {
    emit: (event) => {
      if (!('mac' in event) || isWithinLimit(event.type, event.mac)) emit(event);
    },
    observe: (fact) => {
      if (!('mac' in fact) || isWithinLimit(fact.kind, fact.mac)) observe(fact);
    },
  };
}

/** Wraps `emit` to limit drop events to `rate`. Each emitted one counts those suppressed before it. */
export function limitDropEvents(emit: Emit, rate: Rate, clock: Pick<Clock, 'monotonic'>): Emit {
  const bucket = new TokenBucket(rate, clock.monotonic());
  let untold = 0;
  return (event) => {
    if (event.type !== 'packet.dropped') {
      emit(event);
    } else if (bucket.take(clock.monotonic())) {
      emit(untold === 0 ? event : { ...event, untold });
      untold = 0;
    } else {
      untold += 1;
    }
  };
}
