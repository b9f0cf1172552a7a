import { diffPlatform, type PlatformDifference } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { type Listing, printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import type { TalosconfigFlags } from '../../session/talosconfig-options.ts';
import type { World } from '../../session/world.ts';
import { openPlatform } from './open-platform.ts';

export const platformDiff = (
  path: string,
  { output, ...flags }: TalosconfigFlags & { readonly output: ListOutput },
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { spec, kube } = await openPlatform(path, flags, world);
    const items = await kube((client) => diffPlatform(spec, client));
    if (items.length === 0 && (output === 'table' || output === 'wide')) {
      printLines(world, [`No differences between ${path} and the platform in Flux.`]);
    } else await printListing({ ...listing, items }, output, world);
    return items.length === 0 ? 0 : 2;
  });

const listing: Omit<Listing<PlatformDifference>, 'items'> = {
  kind: 'PlatformDifferenceList',
  nameOf: ({ layer }) => `layer/${layer}`,
  columns: [
    { head: 'LAYER', cell: ({ layer }) => layer },
    { head: 'OBJECT', cell: ({ object }) => object },
    { head: 'CHANGE', cell: ({ change }) => change },
    {
      head: 'DETAILS',
      cell: ({ field, why, runs = '-', wanted = '-' }) =>
        field === undefined ? (why ?? '') : `${field}: ${runs} -> ${wanted}`,
    },
  ],
};
