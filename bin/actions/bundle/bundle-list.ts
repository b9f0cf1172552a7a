import type { ExitCode } from '../../../core/fault.ts';
import { listNeeds } from '../../../installer/bundle/needs/list-needs.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface ListFlags {
  readonly talos?: readonly string[];
  readonly output: ListOutput;
}

export const bundleList = (path: string, { talos = [], output }: ListFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const needs = await listNeeds(await loadRack(path, { needsState: false }, world), talos, world);
    const items = needs.map(({ origin: _, ...item }) => item);
    type Item = (typeof items)[number];
    const columns = [
      { head: 'KIND', cell: ({ kind }: Item) => kind },
      { head: 'REFERENCE', cell: ({ reference }: Item) => reference },
      { head: 'COMPONENT', cell: ({ component }: Item) => component },
      { head: 'DIGEST', cell: ({ digest = 'not pinned' }: Item) => digest, isWide: true as const },
    ];
    await printListing(
      { kind: 'BundleContentList', items, nameOf: ({ reference }) => reference, columns },
      output,
      world,
    );
    return 0;
  });
