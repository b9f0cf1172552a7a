import { dirname } from 'node:path';
import { checkStatus, isProblem } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { StatusLine } from '../../../core/status-line.ts';
import { accessFilesOf } from '../../../rack/index.ts';
import { renderStatus } from '../../../ui/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { plainStyleOf } from '../../session/printing/print-lines.ts';
import { type Listing, printListing, renderListingParts } from '../../session/printing/print-listing.ts';
import { quoteArgument } from '../../session/printing/quote-argument.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { showProgress } from '../../session/printing/show-progress.ts';
import { watchList } from '../../session/printing/watch-list.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { LoadedRack } from '../../session/rack/load-rack.ts';
import { activeRunPid } from '../../session/rack/lock-rack.ts';
import type { World } from '../../session/world.ts';

export interface StatusFlags {
  readonly state?: string;
  readonly output: ListOutput;
  readonly watch: boolean;
}

export const status = (rackPath: string, flags: StatusFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const job = await statusJob(rackPath, flags, world);
    let lines: readonly StatusLine[] = [];
    const check = () => showProgress(world, 'Querying machines', (onProgress) => checkStatus(job, world, onProgress));
    const poll = async () => {
      lines = await check();
      return flags.output === 'table'
        ? renderStatus(lines, plainStyleOf(world))
        : renderListingParts(listingOf(lines), flags.output, world);
    };
    if (flags.watch) await watchList(world, poll);
    else if (flags.output === 'table') world.out.write(`${(await poll()).join('\n')}\n`);
    else await printListing(listingOf((lines = await check())), flags.output, world);
    return lines.some(isProblem) ? 2 : 0;
  });

/** Builds the input of `checkStatus`, including the paths as typed for use in suggested commands. */
export async function statusJob(rackPath: string, flags: Pick<StatusFlags, 'state'>, world: World) {
  return statusJobOf(await loadCluster(rackPath, flags, world), rackPath, flags, world);
}

export function statusJobOf(place: LoadedRack, rackPath: string, flags: Pick<StatusFlags, 'state'>, world: World) {
  const { spec } = place.rackFile;
  const typed = accessFilesOf(spec, dirname(rackPath));
  return {
    spec,
    secrets: secretsAt(place, world),
    accessFiles: accessFilesOf(spec, place.directory),
    journalPath: `${place.stateDirectory}/journal.jsonl`,
    typed: {
      rackFile: quoteArgument(rackPath),
      kubeconfig: quoteArgument(typed.kubeconfig),
      talosconfig: quoteArgument(typed.talosconfig),
      ...(flags.state === undefined ? {} : { state: quoteArgument(flags.state) }),
    },
    writerOf: () => activeRunPid(place.stateDirectory, world),
  };
}

const listingOf = (items: readonly StatusLine[]): Listing<StatusLine> => ({
  kind: 'StatusLineList',
  items,
  nameOf: ({ part, kind }) => `${part}/${kind}`,
  columns: [
    { head: 'SEVERITY', cell: ({ severity }) => severity },
    { head: 'COMPONENT', cell: ({ part }) => part },
    { head: 'KIND', cell: ({ kind }) => kind },
    { head: 'MESSAGE', cell: ({ says }) => says },
    { head: 'NEXT', cell: ({ next = '' }) => next },
  ],
});
