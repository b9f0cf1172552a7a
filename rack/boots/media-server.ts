import { createHmac } from 'node:crypto';
import { resolve } from 'node:path';
import type { Emit } from '../../core/event.ts';
import { defineFault } from '../../core/fault.ts';
import type { Clock, Files, HttpRequest, Listener, Network, Random } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isoOf } from '../../core/rack-spec/virtual-media.ts';
import { isInSubnet } from '../../core/values/ipv4.ts';
import { type AssetCache, assetsOf, handleHttp, readLock } from '../../pxe/index.ts';
import { rackAssets } from './rack-assets.ts';

/** Serves the Talos ISO to BMCs, which read it in ranges for as long as it is attached. */
export interface MediaServer {
  /** The file name in the machine's URL. It is unguessable, and the same in every run, so that a mount survives a restart. */
  fileNameOf(entry: MachineSpec): Promise<string>;
  /** Starts serving a machine's ISO, and returns its URL. Faults: `rack/iso-missing`, `rack/no-media-address`, `platform/port-*`, `pxe/asset-*`. */
  serve(entry: MachineSpec): Promise<string>;
  /** Whether its ISO has been requested in this run. */
  wasRequested(entry: MachineSpec): boolean;
  close(): Promise<void>;
}

export interface MediaServerOptions {
  readonly spec: RackSpec;
  /** The rack file's directory. */
  readonly directory: string;
  readonly stateDirectory: string;
  readonly cache: AssetCache;
  readonly emit: Emit;
  readonly network: Pick<Network, 'interfaces' | 'serveHttp'>;
  readonly files: Pick<Files, 'open' | 'readText' | 'writeAtomically'>;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly random: Random;
}

/** Ends every ISO name, so that a run can eject what a run on another computer attached. */
export const isoSuffix = '-rackwright.iso';

const defaultPort = 8081;

const isoMissing = defineFault<{ path: string }>('rack/iso-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `The Talos ISO ${path} does not exist`,
  state: () => 'Nothing was attached to the machine.',
  remedy: () => 'Download it from the Image Factory, or use boot.assets and run rackwright assets pull.',
});

const noMediaAddress = defineFault<{ bmc: string }>('rack/no-media-address', {
  kind: 'operator',
  exitCode: 4,
  title: ({ bmc }) => `This host has no address in the subnet of BMC ${bmc} or in network.subnet`,
  state: () => 'Nothing was attached to the machine.',
  remedy: () => 'Set boot.virtualMedia.address to an address of this host that the BMC can reach.',
});

/** Shares the result of each key, unless it is a failure. */
function once<Value>(results: Map<string, Promise<Value>>, key: string, make: () => Promise<Value>): Promise<Value> {
  const result =
    results.get(key) ??
    make().catch((thrown: unknown) => {
      results.delete(key);
      throw thrown;
    });
  results.set(key, result);
  return result;
}

export function mediaServer(options: MediaServerOptions): MediaServer {
  const { spec, stateDirectory, network, files, clock, random } = options;
  const port = spec.boot.virtualMedia?.port ?? defaultPort;
  const texts = new Map<string, Promise<string>>();
  const listeners = new Map<string, Promise<Listener>>();
  const served = new Map<string, { readonly machine: string; readonly path: string }>();
  const requested = new Set<string>();

  const readKey = async () => {
    const path = `${stateDirectory}/media-key`;
    const stored = await files.readText(path);
    if (stored !== undefined) return stored;
    const key = Buffer.from(random.bytes(16)).toString('hex');
    await files.writeAtomically(path, key, 0o600);
    return key;
  };
  const fileNameOf = async ({ name }: MachineSpec) => {
    const token = createHmac('sha256', await once(texts, 'key', readKey))
      .update(name)
      .digest('hex');
    return `${token.slice(0, 24)}${isoSuffix}`;
  };
  // A boot makes thousands of range requests, so only failures become events.
  const emit: Emit = (event) => {
    if (event.type === 'packet.dropped') options.emit(event);
  };
  const pathOf = (fileName: string) => {
    const iso = served.get(fileName);
    if (iso !== undefined) requested.add(iso.machine);
    return iso?.path;
  };
  const answer = (request: HttpRequest) => handleHttp(request, { files, clock, emit, pathOf });
  return {
    fileNameOf,
    async serve(entry) {
      const path = await once(texts, JSON.stringify(isoOf(spec, entry)), () => findIso(entry, options));
      const [fileName, address] = [await fileNameOf(entry), addressFor(entry, options)];
      served.set(fileName, { machine: entry.name, path });
      await once(listeners, address, () => network.serveHttp({ address, port }, answer));
      return `http://${address}:${port}/${fileName}`;
    },
    wasRequested: ({ name }) => requested.has(name),
    async close() {
      for (const listener of await Promise.allSettled(listeners.values()))
        if (listener.status === 'fulfilled') await listener.value.close();
    },
  };
}

/** Returns the path of a machine's ISO. An asset is verified against its pin. */
async function findIso(entry: MachineSpec, { spec, directory, cache, files }: MediaServerOptions): Promise<string> {
  const iso = isoOf(spec, entry);
  if (iso === undefined) throw new Error(`${entry.name} has no ISO`);
  if ('file' in iso) {
    const path = resolve(directory, iso.file);
    const file = await files.open(path);
    if (file === undefined) throw isoMissing({ path });
    await file.close();
    return path;
  }
  const { site } = rackAssets({ spec, directory, cache });
  const { key = '' } = assetsOf(site).find((one) => one.kind === 'iso' && one.architecture === iso.asset) ?? {};
  return cache.verify(key, (await readLock(files, site.lockPath))[key]);
}

function addressFor({ bmc }: MachineSpec, { spec, network }: MediaServerOptions): string {
  const configured = spec.boot.virtualMedia?.address;
  if (configured !== undefined) return configured;
  const own = network.interfaces().flatMap(({ ipv4 }) => ipv4);
  const found =
    own.find(({ address, prefixLength }) => isInSubnet(bmc?.address ?? '', `${address}/${prefixLength}`)) ??
    own.find(({ address }) => isInSubnet(address, spec.network.subnet));
  if (found === undefined) throw noMediaAddress({ bmc: bmc?.address ?? '' });
  return found.address;
}
