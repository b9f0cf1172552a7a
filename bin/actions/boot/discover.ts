import { dirname, relative, resolve } from 'node:path';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import type { Machine } from '../../../core/machines/machine.ts';
import { parseIpv4Subnet, renderIpv4 } from '../../../core/values/ipv4.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { fetchMissingFiles } from '../../../installer/fetch-missing-files.ts';
import { emptySchematic, publicFactory } from '../../../pxe/index.ts';
import { placeholderRack, runDiscover } from '../../../rack/index.ts';
import type { Cli } from '../../session/cli.ts';
import { assetCacheOf } from '../../session/paths/cache-paths.ts';
import { identityPathOf, racklessStateName, stateDirectoryOf } from '../../session/paths/state-paths.ts';
import type { LoadedRack } from '../../session/rack/load-rack.ts';
import { defaultUki, newRackFile, type StarterFlags, starterOf } from '../../session/rack/new-rack-file.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';
import type { World } from '../../session/world.ts';

export interface DiscoverFlags extends RackFlags, StarterFlags {
  readonly interface: string;
  readonly uki: string;
  readonly for?: Millis;
}

const interfaceUnusable = defineFault<{ name: string; there: readonly string[]; isThere: boolean; isDown: boolean }>(
  'bin/interface-unusable',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ name, isThere, isDown }) =>
      isDown
        ? `Network interface ${name} is down or has no carrier`
        : isThere
          ? `Interface ${name} has no IPv4 address`
          : `Network interface ${name} not found`,
    state: () => 'Nothing was started.',
    remedy: ({ name, there, isThere, isDown }) =>
      isDown
        ? `Check its cable and switch port, and run ip link set ${name} up.`
        : isThere
          ? `Assign it an address in the machines' subnet, for example: ip address add 10.0.0.1/24 dev ${name}`
          : `Available interfaces: ${there.join(', ')}.`,
  },
);

const imageMissing = defineFault<{ path: string; url: string }>('bin/image-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `Talos boot image ${path} not found`,
  state: () => 'Nothing was started and no boot requests were answered.',
  remedy: ({ url }) => `Download ${url}, or pass the path of an existing image with --uki.`,
});

/** Discovers machines and writes a rack file. With `save`, the machines are passed to it and no file is written. */
export function discover(
  path: string,
  flags: DiscoverFlags,
  { world, typed }: Cli,
  save?: (machines: readonly Machine[]) => Promise<void>,
): Promise<ExitCode> {
  const rackFilePath = resolve(world.workingDirectory, path);
  const place = async () => {
    await newRackFile(path, world);
    return provisionalRack(rackFilePath, flags, world);
  };
  return runRackCommand({ path: place, flags, command: typed, readOnly: true }, world, async (options) => {
    await fetchMissingFiles(options, world);
    const starter = starterDefaults(rackFilePath, flags, options);
    const span = flags.for === undefined ? {} : { span: flags.for };
    return runDiscover({ ...options, ...span, rackFilePath, rackFileName: path, starter, keep: save }, world);
  });
}

/** Returns the values of the new rack file that do not depend on the discovered machines. */
export const starterDefaults = (
  rackFilePath: string,
  flags: DiscoverFlags,
  { rackFile, directory }: Pick<LoadedRack, 'rackFile' | 'directory'>,
) => ({
  ...starterOf(flags),
  interfaceName: flags.interface,
  subnet: rackFile.spec.network.subnet,
  ...(rackFile.spec.boot.assets === undefined && {
    ukiPath: relative(dirname(rackFilePath), resolve(directory, flags.uki)),
  }),
});

/**
 * Builds a provisional rack from the interface's subnet. Without a UKI of the default name, it boots one from the Image
 * Factory. Throws `bin/interface-unusable` or `bin/image-missing`.
 */
export async function provisionalRack(rackFilePath: string, flags: DiscoverFlags, world: World): Promise<LoadedRack> {
  const { env, files, network, workingDirectory } = world;
  const links = network.interfaces();
  const link = links.find(({ name }) => name === flags.interface);
  const [own] = link?.ipv4 ?? [];
  const range = own === undefined ? undefined : parseIpv4Subnet(`${own.address}/${own.prefixLength}`);
  if (own === undefined || range === undefined)
    throw interfaceUnusable({
      name: flags.interface,
      there: links.map(({ name }) => name),
      isThere: link !== undefined,
      isDown: link?.isDown === true,
    });
  const uki = resolve(workingDirectory, flags.uki);
  const hasUki = (await files.mode(uki)) !== undefined;
  if (!hasUki && flags.uki !== defaultUki)
    throw imageMissing({
      path: flags.uki,
      url: `${publicFactory}/image/${emptySchematic}/${flags.talos}/metal-amd64-uki.efi`,
    });
  const subnet = `${renderIpv4(range.network)}/${range.prefixLength}`;
  return {
    rackFile: placeholderRack({
      interfaceName: flags.interface,
      address: own.address,
      subnet,
      talosVersion: flags.talos,
      ...(hasUki && { uki }),
    }),
    directory: hasUki ? workingDirectory : dirname(rackFilePath),
    stateDirectory: resolve(workingDirectory, flags.state ?? stateDirectoryOf(racklessStateName, env)),
    identityPath: identityPathOf(env),
    cacheDirectory: assetCacheOf(env),
  };
}
