import type { Clock, Network, Random } from '../../core/ports.ts';
import type { Millis } from '../../core/values/millis.ts';
import { decodeDhcp } from '../dhcp/decode-dhcp.ts';
import { bootReply, type DhcpPacket } from '../dhcp/dhcp-packet.ts';
import { encodeDhcp } from '../dhcp/encode-dhcp.ts';
import { type Asker, askers, composeDiscover, noiseBytes } from './asker.ts';

/** One server's reply to one simulated firmware. */
export interface ServerAnswer {
  readonly asker: Asker;
  /** Source address of the datagram. */
  readonly from: string;
  readonly packet: DhcpPacket;
}

export interface AskServersOptions {
  readonly network: Pick<Network, 'openUdp'>;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly random: Random;
  /** This host's address on the interface to probe. */
  readonly address: string;
  readonly patience: Millis;
  readonly signal?: AbortSignal;
}

const clientPort = 68;
const serverPort = 67;
const everybody = '255.255.255.255';

/**
 * Sends a DISCOVER as each kind of firmware and returns all replies received within the timeout. Uses two sockets: the
 * one bound to this host's address sends, so that the broadcast leaves on its interface, and the other receives
 * broadcasts. Faults: `platform/port-taken`, `platform/port-forbidden`.
 */
export async function askServers(options: AskServersOptions): Promise<ServerAnswer[]> {
  const { network, clock, random, address, patience, signal } = options;
  const asked = askers.map((asker) => ({ asker, packet: composeDiscover(asker, random.bytes(noiseBytes)) }));
  const answers: ServerAnswer[] = [];
  const onMessage = (bytes: Uint8Array, from: { address: string }) => {
    const decoded = decodeDhcp(bytes);
    if (decoded.kind !== 'packet' || decoded.packet.op !== bootReply) return;
    const { packet } = decoded;
    const ours = asked.find((one) => one.packet.xid === packet.xid);
    if (ours !== undefined) answers.push({ asker: ours.asker, from: from.address, packet });
  };
  const open = (at: string) =>
    network.openUdp({ address: at, port: clientPort, shared: true, broadcast: true, onMessage });
  const hearing = await open(everybody);
  try {
    const sending = await open(address);
    for (const { packet } of asked) sending.send(encodeDhcp(packet), { address: everybody, port: serverPort });
    await clock.sleep(patience, signal);
    await sending.close();
  } finally {
    await hearing.close();
  }
  return answers;
}
