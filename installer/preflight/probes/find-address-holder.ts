import type { Clock, Files, Network, ProbeUdp } from '../../../core/ports.ts';
import { parseIpv4, parseIpv4Subnet, subnetContains } from '../../../core/values/ipv4.ts';
import { type MacAddress, parseMac } from '../../../core/values/mac-address.ts';
import { type Millis, millis, seconds } from '../../../core/values/millis.ts';
import type { AddressAnswer } from './probes.ts';

export interface HolderProbe {
  readonly network: Pick<Network, 'interfaces' | 'openUdp'>;
  readonly files: Pick<Files, 'readText'>;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
  readonly knockUdp: ProbeUdp;
  /** The local interface on the address's network. */
  readonly interfaceName: string | undefined;
  /** The MAC addresses that are expected to have the address. Their ARP entries are trusted at once, even if stale. */
  readonly expected: readonly MacAddress[];
  /** How long any other ARP entry may be stale. Default: `maxStaleArpTime`. */
  readonly memory?: Millis;
}

/** The Linux ARP table. */
const arpTable = '/proc/net/arp';
/** Nothing needs to listen on this port: the datagram only makes the kernel send an ARP request. */
const discardPort = 9;
const pollInterval: Millis = millis(250);
/** The kernel sends three ARP requests, one second apart. */
const arpTimeout: Millis = seconds(3.5);
/**
 * How long a stale ARP entry can last. Linux trusts an entry for up to 45 s after the last confirmation
 * (net.ipv4.neigh.default: 1.5 times base_reachable_time), uses it for 5 s more, probes three times one second apart,
 * and then drops it.
 */
const maxStaleArpTime: Millis = seconds(55);
/** The same limit for an entry whose last confirmation is long past. */
export const shortStaleArpTime: Millis = seconds(9);

/**
 * Finds the host that has an IPv4 address on the local network, even if it runs no service: triggers an ARP request and
 * reads the kernel's table. The probe is harmless to other hosts. Never rejects.
 */
export async function findAddressHolder(
  address: string,
  probe: HolderProbe,
  signal: AbortSignal,
): Promise<AddressAnswer> {
  const { network, files, clock, interfaceName, expected, knockUdp, memory = maxStaleArpTime } = probe;
  if (interfaceName === undefined) return { kind: 'not-probed', why: 'network.interface is not set' };
  const own = network.interfaces().find(({ name }) => name === interfaceName);
  const value = parseIpv4(address);
  const from = own?.ipv4.find(({ address: mine, prefixLength }) => {
    const range = parseIpv4Subnet(`${mine}/${prefixLength}`);
    return range !== undefined && value !== undefined && subnetContains(range, value);
  })?.address;
  if (from === undefined) return { kind: 'not-probed', why: `${interfaceName} is not in the same subnet` };
  if (from === address) return { kind: 'local' };
  if (address.startsWith('127.')) return { kind: 'not-probed', why: 'the loopback interface has no ARP' };

  const startedAt = clock.monotonic();
  const socket = await network.openUdp({ address: from, port: 0, onMessage: () => undefined }).catch(() => undefined);
  if (socket === undefined) return { kind: 'not-probed', why: `cannot send from ${from}` };
  // An ICMP port-unreachable reply proves that the host is there now.
  const knock: { answer?: 'refused' | 'silent' } = {};
  const ended = new AbortController();
  void knockUdp({ address, port: discardPort }, 0, AbortSignal.any([signal, ended.signal])).then((answer) => {
    knock.answer = answer;
  });
  try {
    for (;;) {
      socket.send(new Uint8Array(), { address, port: discardPort });
      await clock.sleep(pollInterval, signal);
      if (signal.aborted) return { kind: 'not-probed', why: 'the probe was interrupted' };
      const table = await files.readText(arpTable).catch(() => undefined);
      if (table === undefined) return { kind: 'not-probed', why: `${arpTable} cannot be read` };
      const mac = neighbourIn(table, address);
      const span = clock.monotonic() - startedAt;
      if (mac !== undefined && (expected.includes(mac) || knock.answer === 'refused' || span >= memory))
        return { kind: 'in-use', mac };
      if (mac === undefined && span >= arpTimeout) return { kind: 'unused' };
    }
  } finally {
    ended.abort();
    await socket.close();
  }
}

/** Returns the MAC address of a complete entry (flag 0x2, ATF_COM) in the Linux ARP table. */
function neighbourIn(table: string, address: string): MacAddress | undefined {
  for (const line of table.split('\n')) {
    const [ip, , flags, mac = ''] = line.split(/\s+/);
    if (ip === address && (Number(flags) & 2) !== 0) return parseMac(mac);
  }
  return undefined;
}
