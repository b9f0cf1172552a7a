import pLimit from 'p-limit';
import { checkStatus, isProblem } from '../../../agent/index.ts';
import { type ExitCode, faultFrom } from '../../../core/fault.ts';
import { type Severity, type StatusLine, severities } from '../../../core/status-line.ts';
import { type Listing, printListing, renderListingParts } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { watchList } from '../../session/printing/watch-list.ts';
import type { World } from '../../session/world.ts';
import { type StatusFlags, statusJob } from './status.ts';

export interface RackSummary {
  /** Absent if the rack file could not be loaded. */
  readonly rack?: string;
  readonly file: string;
  /** `unknown`: the status could not be read at all. */
  readonly severity: Severity | 'unknown';
  readonly problems: number;
  /** The worst problem. */
  readonly message: string;
}

/** Each rack has its own query queue, and more at once would make healthy machines time out. */
const racksAtOnce = 4;

/** Shows one line for each rack, worst first. A rack that cannot be read does not hide the others. */
export const statusOfRacks = (files: readonly string[], flags: StatusFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    let racks: readonly RackSummary[] = [];
    const read = async () => {
      racks = worstFirst(await pLimit(racksAtOnce).map(files, (file) => readRack(file, flags, world)));
      return listingOf(racks);
    };
    if (flags.watch) await watchList(world, async () => renderListingParts(await read(), flags.output, world));
    else await printListing(await read(), flags.output, world);
    return racks.some(({ problems }) => problems > 0) ? 2 : 0;
  });

async function readRack(file: string, flags: StatusFlags, world: World): Promise<RackSummary> {
  let named = {};
  try {
    const job = await statusJob(file, flags, world);
    named = { rack: job.spec.name };
    return { ...named, file, ...summarize(await checkStatus(job, world)) };
  } catch (thrown) {
    return { ...named, file, severity: 'unknown', problems: 1, message: faultFrom(thrown).message };
  }
}

/** `lines` are sorted by severity. */
export function summarize(lines: readonly StatusLine[]): Pick<RackSummary, 'severity' | 'problems' | 'message'> {
  const problems = lines.filter(isProblem);
  const worst = problems[0] ?? lines.find(({ severity }) => severity === 'notice');
  return { severity: worst?.severity ?? 'ok', problems: problems.length, message: worst?.says ?? 'Healthy.' };
}

const order = [severities[0], 'unknown', ...severities.slice(1)];

export const worstFirst = (racks: readonly RackSummary[]): readonly RackSummary[] =>
  racks.toSorted(
    (one, other) => order.indexOf(one.severity) - order.indexOf(other.severity) || other.problems - one.problems,
  );

const listingOf = (items: readonly RackSummary[]): Listing<RackSummary> => ({
  kind: 'RackStatusList',
  items,
  nameOf: ({ rack, file }) => `rack/${rack ?? file}`,
  columns: [
    { head: 'RACK', cell: ({ rack = '' }) => rack },
    { head: 'FILE', cell: ({ file }) => file },
    { head: 'SEVERITY', cell: ({ severity }) => severity },
    { head: 'PROBLEMS', cell: ({ problems }) => String(problems) },
    { head: 'MESSAGE', cell: ({ message }) => message },
  ],
});
