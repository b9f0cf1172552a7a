import { resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import { defineFault } from '../../../core/fault.ts';
import { parseIpv4, parseIpv4Subnet, subnetContains } from '../../../core/values/ipv4.ts';
import { type DhcpServerKind, findLoaders, loaderNames, printDhcp } from '../../../pxe/index.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface PrintFlags {
  readonly for: DhcpServerKind;
  readonly server?: string;
  readonly httpPort?: number;
  readonly arch?: readonly Architecture[];
  readonly ipxe?: boolean;
}

const architectures = ['amd64', 'arm64'] as const;
export type Architecture = (typeof architectures)[number];

const serverUnknown = defineFault<{ why: string }>('bin/boot-server-unknown', {
  kind: 'operator',
  exitCode: 4,
  title: ({ why }) => `Cannot determine the boot server address: ${why}`,
  state: () => 'Nothing was printed.',
  remedy: () => 'Pass --server ADDRESS, or run this command on the boot server host.',
});

const noIpxe = defineFault<{ missing: readonly string[] }>('bin/no-ipxe-to-print', {
  kind: 'operator',
  exitCode: 4,
  title: ({ missing }) => `boot.through is ipxe, but no iPXE binaries were found: ${missing.join(', ')}`,
  state: () => 'Nothing was printed.',
  remedy: () =>
    'Install the Debian package ipxe or set boot.ipxe to a directory with iPXE, and omit --no-ipxe. Pass --ipxe if iPXE is installed only on the boot server. Otherwise choose another boot.through.',
});

export const dhcpPrint = (rackFile: string | undefined, flags: PrintFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    world.out.write(await renderDhcpOptions(rackFile, flags, world));
    return 0;
  });

async function renderDhcpOptions(rackPath: string | undefined, flags: PrintFlags, world: World): Promise<string> {
  const place = rackPath === undefined ? undefined : await loadRack(rackPath, {}, world);
  const spec = place?.rackFile.spec;
  const server = flags.server ?? ownAddress(spec?.network, world);
  const port = flags.httpPort ?? spec?.boot.ports.http ?? 8080;
  const boot = spec?.boot;
  const kept = boot?.assets?.architectures ?? architectures.filter((one) => !boot || boot.uki[one] !== undefined);
  const named = flags.arch ?? kept;
  const own = place && boot?.ipxe !== undefined ? resolve(place.directory, boot.ipxe) : undefined;
  const loaders = await loadersOf(flags, own, world);
  const through = boot?.through === 'auto' || boot?.through === 'virtual-media' ? undefined : boot?.through;
  if (through === 'ipxe') checkLoaders(loaders, named, world);
  const offers = {
    ukis: Object.fromEntries(named.map((one) => [one, 'the UKI'])),
    kernels: loaders.length === 0 ? [] : named,
    loaders,
    httpOrigin: `http://${server}:${port}`,
  };
  return printDhcp(flags.for, offers, server, through);
}

async function loadersOf({ ipxe }: PrintFlags, own: string | undefined, world: World): Promise<readonly string[]> {
  if (ipxe !== undefined) return ipxe ? loaderNames() : [];
  return (await findLoaders(world.files, own)).map(({ name }) => name);
}

/** Checks the iPXE binaries when iPXE is the only boot method. Throws if all are missing, and warns if some are. */
function checkLoaders(loaders: readonly string[], of: readonly Architecture[], { err }: World): void {
  const needed = loaderNames({ architectures: of });
  const missing = needed.filter((name) => !loaders.includes(name));
  if (missing.length === needed.length) throw noIpxe({ missing });
  if (missing.length > 0)
    err.write(
      `Skipping machines that need ${missing.join(', ')} (not found). Pass --ipxe if it is installed on the boot server.\n`,
    );
}

function ownAddress(network: { interface?: string | undefined; subnet: string } | undefined, world: World): string {
  if (network === undefined) throw serverUnknown({ why: 'no rack file was given' });
  if (network.interface === undefined) throw serverUnknown({ why: 'network.interface is not set' });
  const subnet = parseIpv4Subnet(network.subnet);
  const own = world.network
    .interfaces()
    .find(({ name }) => name === network.interface)
    ?.ipv4.find(({ address }) => subnet !== undefined && subnetContains(subnet, parseIpv4(address) ?? 0));
  if (own === undefined) {
    throw serverUnknown({ why: `this host has no address in ${network.subnet} on ${network.interface}` });
  }
  return own.address;
}
