import type { Emit } from '../../core/event.ts';
import type { Fact } from '../../core/machines/rack.ts';
import type { Clock, Files, HttpRequest, Listener, Network } from '../../core/ports.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { checkInterface } from '../check-interface.ts';
import { type BootFile, bootFilesNamed, type CommandLines, type Transport, type Ukis } from '../decision/boot-file.ts';
import { type BootFileStore, type Loaders, openBootFileStore } from '../decision/boot-file-store.ts';
import { BootTracker } from '../decision/boot-tracker.ts';
import type { BootIntent } from '../decision/decide-boot.ts';
import type { BootClient } from '../decision/identify-client.ts';
import type { ConfigUrls } from '../http/config-urls.ts';
import { FileCache } from '../limits/file-cache.ts';
import {
  createBootRateLimiter,
  defaultRateLimits,
  type IsKnownMachine,
  limitDropEvents,
  limitMachineEvents,
  type RateLimits,
} from '../limits/rate-limits.ts';
import { maxBlockSizeFor } from '../tftp/negotiate-options.ts';
import { serveTftp, type TransferLimits } from '../tftp/serve-tftp.ts';
import { dhcpSockets } from './dhcp-sockets.ts';
import { handleHttp } from './handle-http.ts';
import { type DhcpMode, serveDhcp } from './serve-dhcp.ts';

/** On a real network: 67, 4011, 69 and any HTTP port. 0 picks a free port. */
export interface BootPorts {
  readonly dhcp: number;
  readonly proxyDhcp: number;
  readonly tftp: number;
  readonly http: number;
}

/** An interface to serve, such as a NIC or a VLAN on one (`eth1.40`). */
export interface BootInterface {
  readonly name: string;
  /** The address that replies advertise and are sent from. Without socket activation, sockets bind to it. */
  readonly address: string;
  /** Defaults to proxy mode. */
  readonly dhcp?: DhcpMode;
}

export interface BootServiceOptions {
  readonly network: Network;
  readonly files: Files;
  readonly clock: Clock;
  readonly emit: Emit;
  /** Receives a fact for every boot client and every address that a machine takes. */
  readonly observe: (fact: Fact) => void;
  readonly interfaces: readonly [BootInterface, ...BootInterface[]];
  /** Interfaces to serve even if they are wireless or have the default route. */
  readonly allowInterfaces?: readonly string[];
  readonly ports: BootPorts;
  readonly ukis: Ukis;
  /** Kernel command lines from the Image Factory, for clients that load kernel and initrd separately. */
  readonly commandLines?: CommandLines;
  /** Paths of the iPXE binaries that were found (pxe/ipxe), by name. */
  readonly loaders?: Loaders;
  /** Called for each packet and file request, so it must be fast. Its result may change between calls. */
  readonly intentOf: (client: BootClient) => BootIntent;
  /** Serves the intents' configs under `/config/`. Without it, none is served. */
  readonly configUrls?: ConfigUrls;
  /** Identifies machines that are admitted even during a flood from others. By default all are. */
  readonly isNamed?: IsKnownMachine;
  /** Whether a DHCP reply may be sent to this address; by default, to any. */
  readonly isNear?: (address: string) => boolean;
  readonly rateLimits?: RateLimits;
  readonly transferLimits?: TransferLimits;
  /** Serve all TFTP transfers from one port, for clients behind NAT or a Kubernetes Service. */
  readonly singleTftpPort?: boolean;
}

export interface BootService {
  /** The ports bound on the first interface, useful if 0 was requested. */
  readonly ports: BootPorts;
  /** Aborts all transfers and resolves once the ports are free. */
  close(): Promise<void>;
}

/** How long a config URL is valid. Kernel and initrd may have to cross a slow link before Talos requests it. */
const configUrlTtl: Millis = minutes(30);

interface Opened {
  close(): Promise<void>;
}

/**
 * Starts the boot server: DHCP, TFTP and HTTP on the given interfaces only. A machine is answered on the interface that
 * its request arrived on. Faults: `pxe/uki-missing`, `pxe/interface-refused`, `pxe/interfaces-indistinct`,
 * `platform/port-taken`, `platform/port-forbidden`.
 */
export async function serveBoots(options: BootServiceOptions): Promise<BootService> {
  const { network, clock, rateLimits = defaultRateLimits, allowInterfaces = [] } = options;
  const known = network.interfaces();
  for (const { name } of options.interfaces) {
    const one = known.find((row) => row.name === name);
    if (one !== undefined) checkInterface(one, allowInterfaces);
  }
  const noted = limitMachineEvents(options, rateLimits.dhcpPerMachine, clock);
  const emit = limitDropEvents(noted.emit, rateLimits.dropEvents, clock);
  const shelf = await openBootFileStore(new FileCache(options.files), options);
  const opened: Opened[] = [];
  const close = async () => {
    await Promise.all(opened.splice(0).map((one) => one.close()));
  };
  try {
    const ports: BootPorts[] = [];
    for (const one of options.interfaces) {
      const mtuBytes = known.find((row) => row.name === one.name)?.mtuBytes;
      ports.push(await serveInterface(one, { ...options, ...noted, emit, shelf, opened, rateLimits, mtuBytes }));
    }
    const [first] = ports;
    if (first === undefined) throw new RangeError('no interface to serve');
    return { ports: first, close };
  } catch (thrown) {
    await close();
    throw thrown;
  }
}

async function serveInterface(
  { name, address, dhcp: mode = { kind: 'proxy' } }: BootInterface,
  options: BootServiceOptions & {
    readonly shelf: BootFileStore;
    readonly rateLimits: RateLimits;
    readonly mtuBytes: number | undefined;
    /** Collects everything that is opened, for cleanup. */
    readonly opened: Opened[];
  },
): Promise<BootPorts> {
  const { network, clock, emit, observe, intentOf, shelf, configUrls, opened, ports } = options;
  const track = <T extends Opened>(one: T): T => {
    opened.push(one);
    return one;
  };
  const limiter = createBootRateLimiter(options.rateLimits, clock, emit, options.isNamed);
  let httpOrigin = '';
  const offers = {
    ...shelf.offers,
    get httpOrigin() {
      return httpOrigin;
    },
  };
  const machines = new BootTracker({ offers, emit, observe, intentOf });
  const wanted = (transport: Transport, file: string) =>
    bootFilesNamed(transport, file).find((row) => machines.isWanted(row));
  const filesOver = (transport: Transport, configUrlFor: (row: BootFile) => string | undefined = () => undefined) => ({
    pathOf: (file: string) => wanted(transport, file)?.name,
    files: {
      open: async (file: string) => {
        const row = wanted(transport, file);
        return row === undefined ? undefined : shelf.open(row, httpOrigin, configUrlFor(row));
      },
    },
  });

  /** Each served script gets a new config URL that only its machine can use. */
  const configUrl = (row: BootFile, address: string): string | undefined => {
    const pending = row.kind === 'ipxe-script' && configUrls !== undefined ? machines.configAt(address) : undefined;
    if (pending === undefined || configUrls === undefined) return undefined;
    return `${httpOrigin}${configUrls.offer({ ...pending, to: address, validFor: configUrlTtl })}`;
  };
  const isUnknownAddress = (address: string): boolean => {
    const mac = machines.machineAt(address);
    return options.isNamed !== undefined && (mac === undefined || !options.isNamed(mac));
  };
  const answer = async (request: HttpRequest) =>
    configUrls?.answer(request, { emit, addressOf: (mac) => machines.addressOf(mac) }) ?? {
      ...(await handleHttp(request, {
        ...filesOver('http', (row) => configUrl(row, request.remoteAddress)),
        ...{ clock, emit },
      })),
      isPatient: isUnknownAddress(request.remoteAddress),
    };
  const http: Listener = track(await network.serveHttp({ address, port: ports.http, interface: name }, answer));
  httpOrigin = `http://${address}:${http.local.port}`;

  const tftp = track(
    await serveTftp({
      ...filesOver('tftp'),
      network,
      clock,
      emit,
      at: { address, port: ports.tftp, interface: name },
      admits: (from) => limiter.tftp(from),
      ...(options.transferLimits === undefined ? {} : { caps: options.transferLimits }),
      singlePort: options.singleTftpPort ?? false,
      largestBlockBytes: options.mtuBytes === undefined ? undefined : maxBlockSizeFor(options.mtuBytes),
    }),
  );
  const dhcp = track(
    await serveDhcp({
      network: dhcpSockets({
        network,
        interfaceName: name,
        served: options.interfaces.map((one) => one.name),
        admits: (datagram, from) => limiter.dhcp(datagram, from),
      }),
      serverAddress: address,
      mode,
      ports,
      emit,
      observe: (fact) => {
        observe(fact);
        if (fact.kind === 'address') machines.addressed(fact.mac, fact.address);
      },
      decide: (client) => machines.decide(client),
      ...(options.isNear === undefined ? {} : { isNear: options.isNear }),
    }),
  );
  const open = { ...dhcp.ports, tftp: tftp.local.port, http: http.local.port };
  emit({
    type: 'boot.listening',
    interface: name,
    address,
    services: [`dhcp ${open.dhcp}`, `proxydhcp ${open.proxyDhcp}`, `tftp ${open.tftp}`, `http ${open.http}`],
  });
  return open;
}
