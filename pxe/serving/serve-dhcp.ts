import type { Endpoint, Network, UdpSocket } from '../../core/ports.ts';
import type { DhcpService } from '../decision/identify-client.ts';
import type { DhcpServer } from '../dhcp-server/dhcp-server.ts';
import { type DhcpHandlerOptions, handleFullDhcp, handleProxyDhcp, type Reply } from './handle-dhcp.ts';

/**
 * - `proxy`: another server assigns addresses; Rackwright offers boot files.
 * - `full`: Rackwright does both. With `onlyFirmware`, only for boot clients; another server handles the rest.
 * - `off`: another server does both (see `rackwright dhcp print`); Rackwright only listens, to track boots.
 */
export type DhcpMode =
  | { readonly kind: 'proxy' }
  | { readonly kind: 'off' }
  | { readonly kind: 'full'; readonly server: DhcpServer; readonly onlyFirmware?: boolean };

export interface DhcpServiceOptions extends DhcpHandlerOptions {
  readonly network: Pick<Network, 'openUdp'>;
  readonly mode: DhcpMode;
  /** 67 and 4011 on a real network. 0 picks a free port. */
  readonly ports: { readonly dhcp: number; readonly proxyDhcp: number };
}

export interface DhcpServiceHandle {
  readonly ports: { readonly dhcp: number; readonly proxyDhcp: number };
  close(): Promise<void>;
}

/**
 * Listens on the DHCP ports of one address. Port 67 has two sockets. The one bound to 255.255.255.255 receives
 * broadcasts even if another DHCP server on this host holds the port. The one bound to the server address receives
 * relayed messages and renewals, and sends all replies, so that broadcasts leave on its interface. Faults:
 * `platform/port-taken`, `platform/port-forbidden`.
 */
export async function serveDhcp(options: DhcpServiceOptions): Promise<DhcpServiceHandle> {
  const { network, serverAddress, mode, emit } = options;
  const opened: UdpSocket[] = [];
  const answer = (bytes: Uint8Array, from: Endpoint, service: DhcpService, send: (reply: Reply) => void) => {
    if (mode.kind !== 'full') {
      const reply = handleProxyDhcp(bytes, from, service, options);
      if (reply !== undefined && mode.kind === 'proxy') send(reply);
      return;
    }
    handleFullDhcp(bytes, from, service, { ...options, ...mode }).then(
      (reply) => reply && send(reply),
      (thrown: unknown) => {
        const reason = thrown instanceof Error ? thrown.message : String(thrown);
        emit({ type: 'packet.dropped', from: from.address, reason: `cannot write the lease: ${reason}` });
      },
    );
  };
  const listen = async (service: DhcpService, address: string, port: number, replyFrom?: UdpSocket) => {
    let replies = replyFrom;
    const socket = await network.openUdp({
      address,
      port,
      shared: service === 'dhcp',
      broadcast: true,
      inBursts: true,
      onMessage: (bytes, from) => answer(bytes, from, service, (reply) => replies?.send(reply.bytes, reply.to)),
    });
    opened.push(socket);
    replies ??= socket;
    return socket;
  };
  const close = async () => {
    await Promise.all(opened.splice(0).map((socket) => socket.close()));
  };
  try {
    const proxyDhcp = await listen('proxyDhcp', serverAddress, options.ports.proxyDhcp);
    const dhcp = await listen('dhcp', serverAddress, options.ports.dhcp);
    await listen('dhcp', '255.255.255.255', dhcp.local.port, dhcp);
    return { ports: { dhcp: dhcp.local.port, proxyDhcp: proxyDhcp.local.port }, close };
  } catch (thrown) {
    await close();
    throw thrown;
  }
}
