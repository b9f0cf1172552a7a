import { listServices, type OfferedService } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface ServiceListFlags {
  readonly output: ListOutput;
}

export const serviceList = (path: string, { output }: ServiceListFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { spec } = (await loadRack(path, {}, world)).rackFile;
    await printListing(
      {
        kind: 'ServiceKindList',
        items: listServices(spec),
        nameOf: ({ kind }) => `service/${kind}`,
        columns: [
          { head: 'KIND', cell: ({ kind }) => kind },
          { head: 'VALUES', cell: valuesOf },
          { head: 'MISSING', cell: ({ missing }) => (missing.length === 0 ? 'none' : missing.join(', ')) },
          { head: 'DESCRIPTION', cell: ({ purpose }) => purpose, isWide: true },
        ],
      },
      output,
      world,
    );
    return 0;
  });

/** Lists the values in `--set` syntax, each with its default. */
const valuesOf = ({ values }: OfferedService) =>
  values.map(({ name, standard = '?' }) => `${name}=${standard}`).join(' ') || 'none';
