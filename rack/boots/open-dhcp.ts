import type { Emit } from '../../core/event.ts';
import { machineIdOf } from '../../core/machines/machine.ts';
import { machineWithMac, type Rack } from '../../core/machines/rack.ts';
import type { Clock, Files, Network, Random } from '../../core/ports.ts';
import { timeServersOf } from '../../core/rack-spec/air-gap.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isInSubnet, parseIpv4 } from '../../core/values/ipv4.ts';
import { minutes } from '../../core/values/millis.ts';
import { type DhcpMode, openDhcpServer } from '../../pxe/index.ts';
import { matchesEntry, reasonToHold } from '../machines/matching/resolve-machines.ts';
import { excludedAddresses } from './excluded-addresses.ts';

export interface OpenDhcpOptions {
  readonly spec: RackSpec;
  /** Holds the lease file. */
  readonly stateDirectory: string;
  /** This host's address on the provisioning interface. */
  readonly serverAddress: string;
  readonly network: Network;
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
  readonly emit: Emit;
  /** The current inventory. Machines in the rack file get an address even if other clients have exhausted the pool. */
  readonly rack: () => Rack;
}

/**
 * Sets up the rack file's DHCP mode. In full mode, each machine with a MAC address in the rack file gets its final
 * address as a reservation. In firmware mode all addresses come from the pool, because the final ones belong to the
 * other server. Faults: `pxe/other-dhcp-server`, `pxe/lease-file-broken`, `platform/*`.
 */
export async function openDhcp(
  options: OpenDhcpOptions,
): Promise<{ readonly mode: DhcpMode; readonly close: () => Promise<void> }> {
  const { spec, stateDirectory, serverAddress, rack, ...ports } = options;
  const { boot, network: net } = spec;
  if (boot.dhcp === 'proxy' || boot.dhcp === 'off') return { mode: { kind: boot.dhcp }, close: async () => undefined };
  const onlyFirmware = boot.dhcp === 'firmware';
  const leaseTime = minutes(boot.leaseMinutes);
  const shared = {
    nameservers: net.nameservers,
    // The DHCP option carries only IP addresses, not hostnames.
    timeServers: timeServersOf(spec).filter((one) => parseIpv4(one) !== undefined),
    excluded: excludedAddresses(spec),
    leaseTime,
  };
  const { server, close } = await openDhcpServer({
    ...ports,
    interfaceName: net.interface ?? '',
    serverAddress,
    path: `${stateDirectory}/leases.jsonl`,
    allowOtherServers: onlyFirmware || boot.besideOtherDhcp,
    awaited: {
      count: spec.machines.length,
      includes: (mac) => {
        const machine = machineWithMac(rack(), mac) ?? { id: machineIdOf(mac), macs: [mac] };
        const isNamed = spec.machines.some((entry) => matchesEntry(entry, machine));
        return isNamed && reasonToHold(machine, spec, rack()) === undefined;
      },
    },
    networks: [
      {
        ...shared,
        subnet: net.subnet,
        pool: rangeOf(boot.pool ?? ''),
        ...(net.gateway === undefined ? {} : { gateway: net.gateway }),
        reservations: onlyFirmware ? [] : reservationsIn(spec, net.subnet),
      },
      ...boot.relayedPools.map(({ subnet, addresses, gateway }) => ({
        ...shared,
        subnet,
        pool: rangeOf(addresses),
        reservations: reservationsIn(spec, subnet),
        ...(gateway === undefined ? {} : { gateway }),
      })),
    ],
  });
  return { mode: { kind: 'full', server, onlyFirmware }, close };
}

function rangeOf(text: string): { readonly first: string; readonly last: string } {
  const [first = '', last = ''] = text.split('-').map((part) => part.trim());
  return { first, last };
}

const reservationsIn = ({ machines }: RackSpec, subnet: string) =>
  machines.flatMap(({ mac, address, name }) =>
    mac !== undefined && isInSubnet(address, subnet) ? [{ mac, address, hostName: name }] : [],
  );
