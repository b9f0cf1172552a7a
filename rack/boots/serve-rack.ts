import { resolve } from 'node:path';
import type { Emit } from '../../core/event.ts';
import { defineFault } from '../../core/fault.ts';
import type { Journal } from '../../core/journal/journal.ts';
import { machineWithMac } from '../../core/machines/rack.ts';
import type { Clock, Files, Network, NetworkInterface, Random } from '../../core/ports.ts';
import { hasBootImage } from '../../core/rack-spec/keys/boot.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseIpv4, parseIpv4Subnet, subnetContains } from '../../core/values/ipv4.ts';
import type { Millis } from '../../core/values/millis.ts';
import { type AssetCache, ConfigUrls, findLoaders, serveBoots, type Ukis } from '../../pxe/index.ts';
import type { RackWatch } from '../machines/inventory/watch-rack.ts';
import { listedMachineMatcher } from '../machines/matching/listed-machines.ts';
import { chooseBoots } from './choose-boots.ts';
import { openDhcp } from './open-dhcp.ts';
import { pinnedCommandLines, pinnedUkis, rackAssets } from './rack-assets.ts';
import { allowedReplyDestinations } from './reply-destinations.ts';

const noBootImage = defineFault<{ rack: string }>('installer/no-boot-image', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `The rack file of ${rack} has no boot section, so machines cannot be network-booted`,
  state: () => 'The boot server was not started.',
  remedy: () =>
    'Add network.interface and boot.assets or boot.uki, or boot the machine into maintenance mode yourself, for example from an ISO.',
});

const interfaceMissing = defineFault<{ name: string; there: readonly string[] }>('installer/interface-missing', {
  kind: 'operator',
  title: ({ name, there }) => `Network interface ${name} does not exist (available: ${there.join(', ')})`,
  state: () => 'Nothing was started.',
  remedy: () => 'Pass --interface, or correct network.interface in the rack file.',
});

const interfaceDown = defineFault<{ name: string }>('installer/interface-down', {
  kind: 'operator',
  title: ({ name }) => `Network interface ${name} is down or has no carrier`,
  state: () => 'Nothing was started.',
  remedy: ({ name }) => `Check its cable and switch port, and run ip link set ${name} up.`,
});

const interfaceWithoutAddress = defineFault<{ name: string; subnet: string; has: readonly string[] }>(
  'installer/interface-without-address',
  {
    kind: 'operator',
    title: ({ name, subnet, has }) =>
      `${name} has no address in ${subnet} (its addresses: ${has.join(', ') || 'none'})`,
    state: () => 'Nothing was started.',
    remedy: ({ name, subnet }) =>
      `Assign ${name} an address in ${subnet}, or correct network.interface or network.subnet.`,
  },
);

export interface RackService {
  readonly spec: RackSpec;
  /** The rack file's directory. */
  readonly directory: string;
  readonly stateDirectory: string;
  readonly cache: AssetCache;
  readonly watch: RackWatch;
  readonly journal: Journal;
  readonly emit: Emit;
  readonly network: Network;
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
  /** While this is false, requests are only observed. */
  readonly mayAnswer?: () => boolean;
  /** How long machines that are not in the rack file may also boot Talos. */
  readonly discoverFor?: Millis | undefined;
  /** Interfaces to serve even if they are wireless or have the default route, in addition to those in the rack file. */
  readonly allowInterfaces?: readonly string[] | undefined;
}

/**
 * Starts the boot server for a rack, including the DHCP server if the rack file enables it. Faults:
 * `installer/no-boot-image`, `installer/interface-*`, `platform/*`, `pxe/*`.
 */
export async function serveRack(options: RackService): Promise<{ close(): Promise<void> }> {
  const {
    spec,
    directory,
    watch,
    journal,
    cache,
    discoverFor,
    allowInterfaces = [],
    mayAnswer = () => true,
    ...ports
  } = options;
  const { network, files, clock } = ports;
  const { interface: interfaceName, subnet } = spec.network;
  if (interfaceName === undefined || !hasBootImage(spec.boot)) throw noBootImage({ rack: spec.name });
  const address = addressIn(interfaceName, subnet, network);
  const assets = spec.boot.assets === undefined ? undefined : rackAssets({ spec, directory, cache });
  const ukis = assets === undefined ? ukisOf(spec, directory) : await pinnedUkis(assets, files);
  const commandLines = assets === undefined ? {} : await pinnedCommandLines(assets, files);
  const loaders = await findLoaders(
    files,
    spec.boot.ipxe === undefined ? cache.loaderDirectory : resolve(directory, spec.boot.ipxe),
  );
  const { choose, note } = chooseBoots({ spec, watch, journal, clock, emit: ports.emit, discoverFor });
  const emit: Emit = (event) => {
    ports.emit(event);
    note(event);
  };
  const isNamed = listedMachineMatcher(spec);
  const dhcp = await openDhcp({ ...ports, emit, spec, serverAddress: address, rack: () => watch.rack() });
  try {
    const boots = await serveBoots({
      ...ports,
      emit,
      observe: (fact) => {
        watch.observe(fact);
        if (fact.kind === 'boot' && mayAnswer()) choose.seen(fact.mac, fact.uuid);
      },
      interfaces: [
        { name: interfaceName, address, dhcp: dhcp.mode },
        ...spec.boot.interfaces.map((name) => ({ name, address: firstAddress(name, network) })),
      ],
      allowInterfaces: [...spec.boot.allowInterfaces, ...allowInterfaces],
      singleTftpPort: spec.boot.singleTftpPort,
      ports: spec.boot.ports,
      ukis,
      commandLines,
      configUrls: new ConfigUrls(ports),
      loaders: Object.fromEntries(loaders.map(({ name, path }) => [name, path])),
      isNamed: (mac, uuid) => {
        const known = machineWithMac(watch.rack(), mac);
        return isNamed({ macs: [mac, ...(known?.macs ?? [])], uuid: uuid ?? known?.uuid });
      },
      isNear: allowedReplyDestinations(spec, network.interfaces()),
      intentOf: ({ mac, uuid }) =>
        mayAnswer() ? choose.intent(mac, uuid) : { kind: 'hold', reason: 'no step is network-booting a machine' },
    });
    return {
      close: async () => {
        await boots.close();
        await dhcp.close();
      },
    };
  } catch (thrown) {
    await dhcp.close();
    throw thrown;
  }
}

function ukisOf({ boot: { uki } }: RackSpec, directory: string): Ukis {
  const { amd64, arm64 } = uki;
  return {
    ...(amd64 === undefined ? {} : { amd64: resolve(directory, amd64) }),
    ...(arm64 === undefined ? {} : { arm64: resolve(directory, arm64) }),
  };
}

/** The first IPv4 address of an additional boot interface. */
function firstAddress(name: string, network: Network): string {
  const [first] = interfaceNamed(name, network).ipv4;
  if (first === undefined) throw interfaceWithoutAddress({ name, subnet: 'any subnet', has: [] });
  return first.address;
}

function interfaceNamed(name: string, network: Network): NetworkInterface {
  const interfaces = network.interfaces();
  const found = interfaces.find((one) => one.name === name);
  if (found === undefined) throw interfaceMissing({ name, there: interfaces.map((one) => one.name) });
  if (found.isDown === true) throw interfaceDown({ name });
  return found;
}

/** This host's address in the rack's subnet. */
function addressIn(name: string, subnet: string, network: Network): string {
  const found = interfaceNamed(name, network);
  const range = parseIpv4Subnet(subnet);
  const own = found.ipv4.find(({ address }) => {
    const value = parseIpv4(address);
    return range !== undefined && value !== undefined && subnetContains(range, value);
  });
  if (own === undefined) throw interfaceWithoutAddress({ name, subnet, has: found.ipv4.map(({ address }) => address) });
  return own.address;
}
