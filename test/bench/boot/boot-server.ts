/**
 * Settings of the standalone boot server for benchmarks, passed as one JSON argument. It prints `ready …` when it is
 * serving.
 */

import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { nodeNetwork } from '../../../bin/adapters/host/node-network.ts';
import { nodeRandom } from '../../../bin/adapters/host/node-random.ts';
import { minutes } from '../../../core/values/millis.ts';
import { packetOf, withOptions } from '../../../pxe/decision/request.fixture.ts';
import { encodeDhcp } from '../../../pxe/dhcp/encode-dhcp.ts';
import { openDhcpServer } from '../../../pxe/dhcp-server/open-dhcp-server.ts';
import { type BootPorts, serveBoots } from '../../../pxe/index.ts';
import { ovmfHttpDiscover, ovmfPxeDiscover } from '../../../pxe/ovmf-requests.fixture.ts';

export interface BenchServer {
  readonly address: string;
  readonly interface: string;
  readonly ports: BootPorts;
  readonly file: string;
  /** Path of the lease file. Without it, the server runs as ProxyDHCP. */
  readonly leases?: string;
  /** First and last address of the pool. */
  readonly pool?: { readonly first: string; readonly last: string };
  readonly subnet?: string;
}

const config = JSON.parse(process.argv[2] ?? '{}') as BenchServer;
const drops = new Map<string, number>();
const unlimited = { burst: 1e9, perSecond: 1e9 };
const { address } = config;

const leases =
  config.leases === undefined || config.pool === undefined
    ? undefined
    : await openDhcpServer({
        network: nodeNetwork,
        files: nodeFiles,
        clock: nodeClock,
        random: nodeRandom,
        emit: () => undefined,
        interfaceName: config.interface,
        serverAddress: address,
        networks: [{ subnet: config.subnet ?? '', pool: config.pool, leaseTime: minutes(60) }],
        path: config.leases,
        allowOtherServers: true,
      });

/** All clients share one address, so the per-address limits are raised to those of a whole rack. */
const service = await serveBoots({
  network: nodeNetwork,
  files: nodeFiles,
  clock: nodeClock,
  emit: (event) => {
    if (event.type === 'packet.dropped') drops.set(event.reason, (drops.get(event.reason) ?? 0) + 1);
  },
  observe: () => undefined,
  interfaces: [
    {
      name: config.interface,
      address,
      ...(leases === undefined ? {} : { dhcp: { kind: 'full' as const, server: leases.server } }),
    },
  ],
  ports: config.ports,
  ukis: { amd64: config.file },
  intentOf: () => ({ kind: 'boot', machine: 'node-1' }),
  transferLimits: { total: 4096, perAddress: 4096 },
  rateLimits: {
    dhcpPerMachine: unlimited,
    dhcpUnknownMachines: unlimited,
    dhcpPerPort: unlimited,
    tftpPerAddress: unlimited,
    tftpPerPort: unlimited,
    dropEvents: unlimited,
  },
});

/** A boot file is served only after it has been offered, so one DISCOVER is sent per transport. */
const opened = Promise.withResolvers<undefined>();
const relay = await nodeNetwork.openUdp({ address, port: 0, onMessage: () => opened.resolve(undefined) });
for (const discover of [ovmfHttpDiscover, ovmfPxeDiscover]) {
  const relayed = withOptions(packetOf(discover), { 82: Uint8Array.of(19, 0) });
  relay.send(encodeDhcp({ ...relayed, giaddr: address }), { address, port: service.ports.dhcp });
}
await opened.promise;
await relay.close();
process.stdout.write(`ready ${JSON.stringify(service.ports)}\n`);
process.once('SIGTERM', () => {
  if (drops.size > 0) process.stderr.write(`dropped ${JSON.stringify([...drops])}\n`);
  void service.close().then(() => process.exit(0));
});
