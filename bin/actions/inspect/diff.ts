import { checkDrift, type Difference, type MachineDifferences } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { plural } from '../../../core/values/plural.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { showProgress } from '../../session/printing/show-progress.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { World } from '../../session/world.ts';

export interface DiffFlags {
  readonly state?: string;
  readonly output: ListOutput;
}

/** A table row: one difference, or one machine that could not be queried. */
type Row = { readonly machine: string } & Partial<Difference> & Pick<MachineDifferences, 'problem'>;

export const diff = (rackPath: string, flags: DiffFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadCluster(rackPath, flags, world);
    const { spec } = place.rackFile;
    const { stateDirectory } = place;
    const items = await showProgress(world, 'Comparing machines', (onProgress) =>
      checkDrift({ spec, stateDirectory, secrets: secretsAt(place, world) }, world, onProgress),
    );
    const differing = items.filter(({ takes }) => takes !== 'nothing');
    const { output } = flags;
    if (output === 'json' || output === 'yaml')
      await printListing({ kind: 'MachineDifferencesList', items, nameOf, columns: [] }, output, world);
    else if (output === 'name') for (const item of differing) printLines(world, [nameOf(item)]);
    else if (differing.length === 0)
      printLines(world, [`No drift: ${plural(items.length, 'machine')} in sync with the rack file`]);
    else
      await printListing(
        { kind: '', items: differing.flatMap(rowsOf), nameOf: ({ machine }) => machine, columns },
        output,
        world,
      );
    return differing.length === 0 ? 0 : 2;
  });

const nameOf = ({ name }: MachineDifferences) => `machine/${name}`;

const rowsOf = ({ name, differences, problem }: MachineDifferences): readonly Row[] =>
  problem === undefined ? differences.map((one) => ({ machine: name, ...one })) : [{ machine: name, problem }];

const reasonOf = ({ problem, changedBy = 'rack-file', because }: Row): string =>
  [problem, authors[changedBy], because].filter((words) => words !== undefined).join('; ');

const authors = {
  'rack-file': undefined,
  somebody: 'changed directly on the machine',
  unknown: 'no last-applied config on record',
};

const columns = [
  { head: 'MACHINE', cell: ({ machine }: Row) => machine },
  { head: 'FIELD', cell: ({ what = '' }: Row) => what },
  { head: 'LIVE', cell: ({ runs = '-' }: Row) => runs },
  { head: 'DESIRED', cell: ({ wanted = '-' }: Row) => wanted },
  { head: 'REQUIRES', cell: ({ takes }: Row) => takes ?? 'unknown' },
  { head: 'REASON', cell: (row: Row) => reasonOf(row) },
];
