import type { Emit } from '../../core/event.ts';
import { defineFault } from '../../core/fault.ts';
import type { Clock, Files, Network, Random } from '../../core/ports.ts';
import { findDhcpServers } from '../doctor/find-dhcp-servers.ts';
import { defaultRateLimits, limitDropEvents } from '../limits/rate-limits.ts';
import { DhcpServer, type ExpectedClients } from './dhcp-server.ts';
import { type LeaseNetworkOptions, leaseNetwork } from './lease-network.ts';
import { LeaseStore } from './lease-store.ts';
import { openConflictProbe } from './probe-lease-conflict.ts';

const otherServer = defineFault<{ server: string; offered: string; interfaceName: string }>('pxe/other-dhcp-server', {
  kind: 'operator',
  exitCode: 3,
  title: ({ server, offered, interfaceName }) =>
    `Another DHCP server is active on ${interfaceName}: ${server} offered ${offered}`,
  state: () => 'No boot service was started; no machine was answered. Two DHCP servers on one network can conflict.',
  remedy: () =>
    'Set boot.dhcp to proxy in the rack file to work alongside that server, or stop it. If the pools do not overlap, set boot.besideOtherDhcp to allow both.',
});

export interface OpenDhcpServerOptions {
  readonly network: Pick<Network, 'openUdp'>;
  readonly files: Pick<Files, 'readText' | 'openAppend' | 'writeAtomically'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly emit: Emit;
  /** Used in messages only. */
  readonly interfaceName: string;
  readonly serverAddress: string;
  /** The first is the local subnet; the others are behind relays. */
  readonly networks: readonly LeaseNetworkOptions[];
  /** The lease file. */
  readonly path: string;
  /** Skips the check for another DHCP server. */
  readonly allowOtherServers?: boolean;
  readonly awaited?: ExpectedClients;
}

/**
 * Loads the leases, checks that the network has no other DHCP server, and creates the server. Faults:
 * `pxe/other-dhcp-server`, `pxe/lease-file-broken`, `platform/*`.
 */
export async function openDhcpServer(
  options: OpenDhcpServerOptions,
): Promise<{ readonly server: DhcpServer; readonly close: () => Promise<void> }> {
  const { network, files, clock, serverAddress, interfaceName } = options;
  const store = await LeaseStore.open(options.path, files);
  if (!options.allowOtherServers) {
    const [other] = await findDhcpServers({ ...options, address: serverAddress });
    if (other !== undefined) throw otherServer({ ...other, interfaceName });
  }
  const emit = limitDropEvents(options.emit, defaultRateLimits.dropEvents, clock);
  const prober = await openConflictProbe(serverAddress, { network, files, clock });
  const networks = options.networks.map((one) =>
    leaseNetwork({ ...one, excluded: [...(one.excluded ?? []), serverAddress] }),
  );
  return {
    server: new DhcpServer({ ...options, emit, networks, store, probe: prober.probe }),
    close: async () => {
      await store.close();
      await prober.close();
    },
  };
}
