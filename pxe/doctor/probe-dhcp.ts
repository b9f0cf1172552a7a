import type { Clock, Network, Random } from '../../core/ports.ts';
import type { Millis } from '../../core/values/millis.ts';
import { decodeDhcp } from '../dhcp/decode-dhcp.ts';
import { bootReply, type DhcpPacket } from '../dhcp/dhcp-packet.ts';
import { encodeDhcp } from '../dhcp/encode-dhcp.ts';
import { composeDiscover, discoverRandomBytes, type ProbeClient, probeClients } from './probe-client.ts';

/** One server's reply to one simulated firmware. */
export interface ServerReply {
  readonly asker: ProbeClient;
  /** Source address of the datagram. */
  readonly from: string;
  readonly packet: DhcpPacket;
}

export interface ProbeDhcpOptions {
  readonly network: Pick<Network, 'openUdp'>;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly random: Random;
  /** This host's address on the interface to probe. */
  readonly address: string;
  readonly waitTimeout: Millis;
  readonly signal?: AbortSignal;
}

const clientPort = 68;
const serverPort = 67;
const broadcastAddress = '255.255.255.255';

/**
 * Sends a DISCOVER as each kind of firmware and returns all replies received within the timeout. Uses two sockets: the
 * one bound to this host's address sends, so that the broadcast leaves on its interface, and the other receives
 * broadcasts. Faults: `platform/port-taken`, `platform/port-forbidden`.
 */
export async function probeDhcpServers(options: ProbeDhcpOptions): Promise<ServerReply[]> {
  const { network, clock, random, address, waitTimeout, signal } = options;
  const probes = probeClients.map((asker) => ({
    asker,
    packet: composeDiscover(asker, random.bytes(discoverRandomBytes)),
  }));
  const answers: ServerReply[] = [];
  const onMessage = (bytes: Uint8Array, from: { address: string }) => {
    const decoded = decodeDhcp(bytes);
    if (decoded.kind !== 'packet' || decoded.packet.op !== bootReply) return;
    const { packet } = decoded;
    const ours = probes.find((one) => one.packet.xid === packet.xid);
    if (ours !== undefined) answers.push({ asker: ours.asker, from: from.address, packet });
  };
  const open = (at: string) =>
    network.openUdp({ address: at, port: clientPort, shared: true, broadcast: true, onMessage });
  const receiver = await open(broadcastAddress);
  try {
    const sender = await open(address);
    for (const { packet } of probes) sender.send(encodeDhcp(packet), { address: broadcastAddress, port: serverPort });
    await clock.sleep(waitTimeout, signal);
    await sender.close();
  } finally {
    await receiver.close();
  }
  return answers;
}
