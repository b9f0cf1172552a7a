import type { NetworkInterface, ProbeUdp } from '../../../core/ports.ts';
import type { PacketAnswer } from './probes.ts';

/** The IPv4 header without options, plus the UDP header. */
const headerBytes = 28;
/** The probe relies on nothing listening on this port. */
const discardPort = 9;
/** With another host sending two datagrams a second, a single round was wrong for about one machine in five. */
const rounds = 3;

/**
 * Tests whether an IP packet of a given size reaches a machine unfragmented. The machine replies to a datagram for a
 * closed port with ICMP port unreachable, which proves that it arrived. A small datagram goes first, so that no reply
 * to the large one is meaningful. The two then alternate, because the machine sends only one reply a second and another
 * host may have used it.
 */
export async function probeMtu(
  address: string,
  { wantedBytes, knockUdp, link }: { wantedBytes: number; knockUdp: ProbeUdp; link: NetworkInterface | undefined },
  signal: AbortSignal,
): Promise<PacketAnswer> {
  const own = link?.mtuBytes;
  const sizeBytes = Math.min(wantedBytes, own ?? 0);
  if (own === undefined || sizeBytes <= headerBytes)
    return { kind: 'not-probed', why: "the MTU of this computer's interface is unknown" };
  const knock = (bytes: number) => knockUdp({ address, port: discardPort }, bytes, signal);
  const noReplies = {
    kind: 'not-probed',
    why: 'it sends no ICMP port-unreachable replies, or a firewall drops them',
  } as const;
  if ((await knock(0)) !== 'refused') return noReplies;
  for (let turn = 0; turn < rounds; turn += 1) {
    if ((await knock(sizeBytes - headerBytes)) === 'refused') return { kind: 'delivered', sizeBytes };
    if (signal.aborted || (await knock(0)) !== 'refused') return noReplies;
  }
  return { kind: 'lost', sizeBytes };
}
