import { dirname } from 'node:path';
import type { StampedEvent } from '../../../core/event.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { racklessStateName, stateDirectoryOf } from '../../session/paths/state-paths.ts';
import { parseEvents } from '../../session/printing/follow-events.ts';
import { type Listing, printListing, renderListingParts } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { watchList } from '../../session/printing/watch-list.ts';
import { eventLogPath } from '../../session/record-events.ts';
import type { World } from '../../session/world.ts';

export interface RacksFlags {
  readonly output: ListOutput;
  readonly watch: boolean;
}

export interface RackRow {
  readonly name: string;
  readonly stateDirectory: string;
  /** PID of the process that holds the rack lock. */
  readonly pid?: number;
  readonly lastCommand?: string;
  readonly lastEventAt?: string;
  readonly outcome?: string;
}

/** How much of the event log's tail is read. The log can be long, and a run's outcome is at its end. */
const tailBytes = 256 * 1024;

/** Lists every rack that has a state directory for this user. */
export const getRacks = ({ output, watch }: RacksFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    if (watch) await watchList(world, async () => renderListingParts(await listRacks(world), output, world));
    else {
      const listing = await listRacks(world);
      const isForPeople = output === 'table' || output === 'wide';
      if (isForPeople && listing.items.length === 0) world.err.write('No racks found.\n');
      else await printListing(listing, output, world);
    }
    return 0;
  });

export async function listRacks(world: World): Promise<Listing<RackRow>> {
  const folder = dirname(stateDirectoryOf('any', world.env));
  const names = (await world.foldersIn(folder)).filter((name) => name !== racklessStateName);
  return {
    kind: 'RackList',
    items: await Promise.all(names.toSorted().map((name) => readRackRow(`${folder}/${name}`, name, world))),
    nameOf: ({ name }) => `rack/${name}`,
    columns: [
      { head: 'RACK', cell: ({ name }) => name },
      { head: 'STATUS', cell: ({ pid }) => (pid === undefined ? 'idle' : `running (pid ${pid})`) },
      { head: 'LAST ACTIVE', cell: ({ lastEventAt }) => lastEventAt ?? 'never' },
      { head: 'OUTCOME', cell: ({ outcome, pid }) => (pid === undefined ? (outcome ?? 'unknown') : '') },
      { head: 'LAST COMMAND', cell: ({ lastCommand }) => lastCommand ?? '', isWide: true },
      { head: 'STATE DIRECTORY', cell: ({ stateDirectory }) => stateDirectory, isWide: true },
    ],
  };
}

async function readRackRow(stateDirectory: string, name: string, world: World): Promise<RackRow> {
  const events = await lastEvents(eventLogPath(stateDirectory), world);
  const last = events.at(-1);
  const command = events.findLast((event) => event.type === 'run.started')?.command;
  const pid = await world.writerOf(stateDirectory);
  return {
    name,
    stateDirectory,
    ...(pid === undefined ? {} : { pid }),
    ...(command === undefined ? {} : { lastCommand: command }),
    ...(last === undefined ? {} : { lastEventAt: last.at }),
    ...(last?.type === 'run.finished' ? { outcome: last.outcome } : {}),
  };
}

async function lastEvents(path: string, { files }: World): Promise<readonly StampedEvent[]> {
  const file = await files.open(path);
  if (file === undefined) return [];
  try {
    const from = Math.max(0, file.sizeBytes - tailBytes);
    const text = new TextDecoder().decode(await file.read(from, file.sizeBytes - from));
    return parseEvents(from === 0 ? text : text.slice(text.indexOf('\n') + 1));
  } finally {
    await file.close();
  }
}
