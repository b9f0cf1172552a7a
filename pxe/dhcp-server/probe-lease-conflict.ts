import type { Clock, Files, Network } from '../../core/ports.ts';
import { type Millis, millis, seconds } from '../../core/values/millis.ts';
import { RecentMap } from '../limits/recent-map.ts';

/** Whether a host other than the one with this MAC address is using an address. */
export type ProbeConflict = (address: string, client: string) => Promise<boolean>;

/** A host on the same segment answers ARP within milliseconds, and iPXE retransmits after one second. */
const arpTimeout: Millis = millis(300);

/**
 * How long a probe result is cached. A forged DECLINE triggers a probe, and a machine sends only about one ICMP port
 * unreachable per second, which `probeMtu` also depends on.
 */
const cacheTtl: Millis = seconds(10);
const cacheCapacity = 4096;

/** The discard service (RFC 863). It does not matter whether the port is open. */
const discardPort = 9;

/** The ARP entry flag for a resolved hardware address (ATF_COM in if_arp.h). */
const isComplete = 0x2;

export interface ConflictProbePorts {
  readonly network: Pick<Network, 'openUdp'>;
  readonly files: Pick<Files, 'readText'>;
  readonly clock: Clock;
}

/**
 * Opens a probe that checks whether an address is in use before it is offered (RFC 2131 section 4.4.1). Node has no raw
 * sockets, so it sends a datagram to trigger an ARP request and then reads the kernel's ARP table. Probes run
 * concurrently. An address behind a router cannot be probed and counts as free; one that was in use minutes ago may
 * still count as used.
 */
export async function openConflictProbe(
  serverAddress: string,
  ports: ConflictProbePorts,
): Promise<{ readonly probe: ProbeConflict; close(): Promise<void> }> {
  const socket = await ports.network.openUdp({ address: serverAddress, port: 0, onMessage: () => undefined });
  let reading: Promise<ReadonlyMap<string, string>> | undefined;
  /** Probes that finish in the same turn share one read of the table. */
  const table = () => {
    reading ??= ports.files.readText('/proc/net/arp').then((text) => {
      reading = undefined;
      return parseArpTable(text ?? '');
    });
    return reading;
  };
  const resolveMac = async (address: string) => {
    socket.send(new Uint8Array(1), { address, port: discardPort });
    await ports.clock.sleep(arpTimeout);
    return (await table()).get(address);
  };
  const cache = new RecentMap<string, { readonly at: Millis; readonly holder: Promise<string | undefined> }>(
    cacheCapacity,
  );
  return {
    probe: async (address, client) => {
      const now = ports.clock.monotonic();
      let last = cache.get(address);
      if (last === undefined || now - last.at >= cacheTtl)
        cache.set(address, (last = { at: now, holder: resolveMac(address) }));
      const holder = await last.holder;
      return holder !== undefined && holder !== client;
    },
    close: () => socket.close(),
  };
}

/** Maps IP to MAC addresses for the complete entries (proc_net(5)): `IP HWtype Flags HWaddress Mask Device`. */
export function parseArpTable(text: string): ReadonlyMap<string, string> {
  const entries = text
    .split('\n')
    .slice(1)
    .map((line) => line.trim().split(/\s+/))
    .flatMap(([address, , flags, hardware]) => {
      if (address === undefined || flags === undefined || hardware === undefined) return [];
      return (Number(flags) & isComplete) === 0 ? [] : [[address, hardware.toLowerCase()] as const];
    });
  return new Map(entries);
}
