import type { Endpoint, Network, UdpSocket } from '../../core/ports.ts';
import { interfacesIndistinct } from '../pxe-faults.ts';
import { limitedBroadcast } from './reply-destination.ts';

export interface DhcpSocketOptions {
  readonly network: Pick<Network, 'openUdp'>;
  readonly interfaceName: string;
  /** All served interfaces. With several, each broadcast must be attributable to one. */
  readonly served: readonly string[];
  readonly admits: (datagram: Uint8Array, from: Endpoint) => boolean;
}

/**
 * Opens the DHCP sockets of one interface. A socket that the service manager bound to the interface receives all
 * traffic. Otherwise there is a unicast socket and a broadcast socket, the latter bound to the interface where the
 * system allows it. Fault `pxe/interfaces-indistinct`.
 */
export function dhcpSockets({ network, interfaceName, served, admits }: DhcpSocketOptions): Pick<Network, 'openUdp'> {
  /** Sockets that cover the whole interface, by port. */
  const covered = new Map<number, UdpSocket>();
  return {
    openUdp: async (options) => {
      const isForAll = options.address === limitedBroadcast;
      const known = isForAll ? covered.get(options.port) : undefined;
      if (known !== undefined) return { ...known, close: async () => undefined };
      const socket = await network.openUdp({
        ...options,
        interface: interfaceName,
        onlyInterface: isForAll,
        onMessage: (bytes, from) => {
          if (admits(bytes, from)) options.onMessage(bytes, from);
        },
      });
      if (socket.isOfInterface === true) covered.set(socket.local.port, socket);
      else if (isForAll && served.length > 1) {
        await socket.close();
        throw interfacesIndistinct({ names: served });
      }
      return socket;
    },
  };
}
