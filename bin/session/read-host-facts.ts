import { dirname, resolve } from 'node:path';
import type { NetworkInterface } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import {
  AssetCache,
  type AssetState,
  findLoaders,
  type HostFacts,
  listAssets,
  parseNft,
  probeFactory,
} from '../../pxe/index.ts';
import { rackAssets } from '../../rack/index.ts';
import type { World } from './world.ts';

export interface HostFactsInput {
  readonly spec: RackSpec | undefined;
  readonly link: NetworkInterface | undefined;
  readonly stateDirectory: string;
  readonly directory: string;
  readonly cacheDirectory: string;
}

/** Image Factory timeout. A factory that responds more slowly could not deliver 100 MB images either. */
const waitTimeout = seconds(10);

const architectures = ['amd64', 'arm64'] as const;

const defaultPorts = { dhcp: 67, proxyDhcp: 4011, tftp: 69, http: 8080 };

/** Collects the host facts that determine whether this host can serve network boots. */
export async function readHostFacts(
  { spec, link, stateDirectory, directory, cacheDirectory }: HostFactsInput,
  world: World,
): Promise<HostFacts> {
  const { host, files, clock } = world;
  const wanted = spec?.boot.ports ?? defaultPorts;
  const ports = [
    { protocol: 'UDP', port: wanted.dhcp, service: 'dhcp' },
    { protocol: 'UDP', port: wanted.proxyDhcp, service: 'proxydhcp' },
    { protocol: 'UDP', port: wanted.tftp, service: 'tftp' },
    { protocol: 'TCP', port: wanted.http, service: 'http' },
  ] as const;
  const [ruleset, freeBytes, isClockSynchronized] = await Promise.all([
    host.nftRuleset(),
    freeBytesNear(stateDirectory, world),
    host.isClockSynchronized(),
  ]);
  const firewall = ruleset === undefined ? undefined : parseNft(ruleset);
  const ukis = architectures.flatMap((architecture) => {
    const path = spec?.boot.uki[architecture];
    return path === undefined ? [] : [{ architecture, path: resolve(directory, path) }];
  });
  const assetConfig =
    spec?.boot.assets === undefined
      ? undefined
      : rackAssets({ spec, directory, cache: new AssetCache(cacheDirectory, world) }).site;
  const cache = assetConfig && (await listAssets(assetConfig, files));
  const ipxe = spec?.boot.ipxe;
  const loaders = await findLoaders(
    files,
    resolve(directory, ipxe ?? new AssetCache(cacheDirectory, world).loaderDirectory),
  );
  return {
    now: clock.now(),
    ports: await Promise.all(
      ports.map(async (row) => {
        const holder = await host.portHolder(row.protocol, row.port);
        return holder === undefined ? row : { ...row, holder };
      }),
    ),
    ukis: await Promise.all(
      ukis.map(async (row) => {
        const file = await files.open(row.path);
        await file?.close();
        return file === undefined ? row : { ...row, sizeBytes: file.sizeBytes };
      }),
    ),
    ...(cache === undefined
      ? {}
      : {
          cache: {
            wanted: cache.length,
            missing: cache.filter(({ isCached }) => !isCached).map(({ asset }) => asset.key),
          },
        }),
    ...(assetConfig === undefined || cache === undefined
      ? {}
      : { factory: await factoryOf(assetConfig.factory, cache, world) }),
    loaders: {
      found: loaders,
      architectures: spec === undefined ? architectures : architecturesOf(spec),
      isWanted: spec !== undefined && wantsIpxe(spec),
    },
    ...(firewall === undefined ? {} : { firewall }),
    ...(freeBytes === undefined ? {} : { freeBytes }),
    ...(isClockSynchronized === undefined ? {} : { isClockSynchronized }),
    ...(link === undefined
      ? {}
      : {
          interface: {
            name: link.name,
            addresses: link.ipv4.map(({ address }) => address),
            ...(link.isDown === true && { isDown: true }),
            ...(link.isWireless === undefined ? {} : { isWireless: link.isWireless }),
            ...(link.hasDefaultRoute === undefined ? {} : { carriesDefaultRoute: link.hasDefaultRoute }),
          },
        }),
  };
}

/** Probes the Image Factory only if an image is missing from the cache, so that an air-gapped site passes. */
async function factoryOf(
  origin: string,
  cache: readonly AssetState[],
  world: World,
): Promise<NonNullable<HostFacts['factory']>> {
  if (cache.every(({ isCached }) => isCached)) return { origin, isNeeded: false };
  const why = await probeFactory(origin, { ...world, waitTimeout: scaleTimeout(waitTimeout) });
  return { origin, isNeeded: true, ...(why === undefined ? {} : { why }) };
}

/** The architectures that have a UKI or a boot image to download. */
const architecturesOf = ({ boot }: RackSpec) =>
  boot.assets?.architectures ?? architectures.filter((one) => boot.uki[one] !== undefined);

/**
 * Whether any machine is configured to use iPXE, for Talos or for its local disk, even if its firmware could boot
 * without.
 */
function wantsIpxe({ boot, machines, classes = {} }: RackSpec): boolean {
  const methods = [boot, ...machines.map((one) => one.boot), ...Object.values(classes).map((one) => one.boot)];
  return methods.some(
    (method) => method?.through === 'ipxe' || method?.localDisk === 'exit' || method?.localDisk === 'sanboot',
  );
}

/** Returns the free space of the folder, or of its nearest existing ancestor. */
async function freeBytesNear(folder: string, { host }: World): Promise<number | undefined> {
  for (let at = folder; ; at = dirname(at)) {
    const free = await host.freeBytes(at);
    if (free !== undefined || at === dirname(at)) return free;
  }
}
