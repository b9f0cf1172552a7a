import {
  formatLayerStatus,
  type LayerState,
  readPlatform,
  readServiceWarnings,
  settingWarnings,
  supportWarnings,
} from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { type Listing, printListing, renderListingParts } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { watchList } from '../../session/printing/watch-list.ts';
import type { TalosconfigFlags } from '../../session/talosconfig-options.ts';
import type { World } from '../../session/world.ts';
import { openPlatform } from './open-platform.ts';

export interface PlatformStatusFlags extends TalosconfigFlags {
  readonly output: ListOutput;
  readonly watch: boolean;
}

export const platformStatus = (
  path: string,
  { output, watch, ...flags }: PlatformStatusFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    for (const warning of await readWarnings(path, flags, world)) world.err.write(`warning: ${warning}\n`);
    let listing: Listing<LayerState> | undefined;
    const poll = async () => (listing = await listPlatform(path, world, flags));
    if (watch) await watchList(world, async () => renderListingParts(await poll(), output, world));
    else await printListing(await poll(), output, world);
    return listing?.items.every(isReady) === true ? 0 : 2;
  });

async function readWarnings(path: string, flags: TalosconfigFlags, world: World): Promise<readonly string[]> {
  const { spec, kube } = await openPlatform(path, flags, world);
  const now = world.clock.now();
  // The listing reports an unreachable cluster, and a watch outlasts it.
  const ofServices = await kube((client) => readServiceWarnings(client, now)).catch(() => []);
  return [...supportWarnings(spec, now), ...settingWarnings(spec), ...ofServices];
}

export const isReady = ({ state }: LayerState): boolean => state === 'ready';

/** Lists the state of each platform layer. Throws `bin/no-platform` if no platform is configured. */
export async function listPlatform(
  path: string,
  world: World,
  flags: TalosconfigFlags = {},
): Promise<Listing<LayerState>> {
  const { spec, kube } = await openPlatform(path, flags, world);
  const items = await kube((client) => readPlatform(spec, client));
  return listingOf(items, world.clock.now());
}

const listingOf = (items: readonly LayerState[], now: Date): Listing<LayerState> => ({
  kind: 'PlatformLayerList',
  items,
  nameOf: ({ id }) => `layer/${id}`,
  columns: [
    { head: 'LAYER', cell: ({ id }) => id },
    { head: 'STATE', cell: ({ state }) => state },
    { head: 'MESSAGE', cell: (layer) => formatLayerStatus(layer, now) },
    { head: 'COMPONENT', cell: ({ title }) => title, isWide: true },
  ],
});
