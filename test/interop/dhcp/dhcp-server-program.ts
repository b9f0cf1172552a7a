/**
 * Settings of the DHCP service, which runs on real sockets in its own process because a process has only one network
 * namespace.
 */

import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { nodeNetwork } from '../../../bin/adapters/host/node-network.ts';
import { nodeRandom } from '../../../bin/adapters/host/node-random.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { Network } from '../../../core/ports.ts';
import { decideBoot } from '../../../pxe/decision/decide-boot.ts';
import type { LeaseNetworkOptions } from '../../../pxe/dhcp-server/lease-network.ts';
import { openDhcpServer } from '../../../pxe/dhcp-server/open-dhcp-server.ts';
import { serveDhcp } from '../../../pxe/serving/serve-dhcp.ts';

export interface DhcpProgramOptions {
  readonly serverAddress: string;
  readonly mode: 'proxy' | 'full' | 'off';
  readonly networks: readonly LeaseNetworkOptions[];
  /** The lease file. */
  readonly path: string;
  readonly allowOtherServers: boolean;
}

const options = JSON.parse(process.argv[2] ?? '{}') as DhcpProgramOptions;
const print = (value: object) => process.stdout.write(`${JSON.stringify(value)}\n`);
const offers = {
  ukis: { amd64: '/srv/amd64', arm64: '/srv/arm64' },
  httpOrigin: `http://${options.serverAddress}:8080`,
};

/** The real network, logging every outgoing DHCP datagram. */
const watchedNetwork: Network = {
  ...nodeNetwork,
  openUdp: async (udp) => {
    const socket = await nodeNetwork.openUdp(udp);
    return {
      ...socket,
      send: (bytes, to) => {
        if (bytes.length >= 240) {
          print({ type: 'sent', from: socket.local, to, hex: Buffer.from(bytes).toString('hex') });
        }
        socket.send(bytes, to);
      },
    };
  },
};

try {
  const { serverAddress, networks, path, allowOtherServers } = options;
  const ports = { network: watchedNetwork, files: nodeFiles, clock: nodeClock, random: nodeRandom, emit: print };
  const mode =
    options.mode === 'full'
      ? ({
          kind: 'full',
          ...(await openDhcpServer({
            ...ports,
            interfaceName: 'br0',
            serverAddress,
            networks,
            path,
            allowOtherServers,
          })),
        } as const)
      : ({ kind: options.mode } as const);
  await serveDhcp({
    network: watchedNetwork,
    mode,
    serverAddress,
    ports: { dhcp: 67, proxyDhcp: 4011 },
    emit: print,
    observe: print,
    decide: (client) => decideBoot(client, { kind: 'boot', machine: 'node-1' }, offers),
  });
  print({ type: 'listening' });
} catch (thrown) {
  print({ type: 'fault', code: faultFrom(thrown).code, message: faultFrom(thrown).message });
  process.exit(1);
}
