import { faultFrom } from '../../core/fault.ts';
import { readJournalText } from '../../core/journal/end-marker.ts';
import { journalBroken } from '../../core/journal/journal-faults.ts';
import { readJournal } from '../../core/journal/read-journal.ts';
import { type Millis, millis, minutes, seconds } from '../../core/values/millis.ts';
import { machinesOf } from '../../ui/index.ts';
import type { Listed, RackFacts, Reading } from '../../ui/pages/index.ts';
import type { Listing } from '../session/printing/print-listing.ts';
import type { World } from '../session/world.ts';
import type { SelectedRack } from './select-rack.ts';

/** The parts of the TUI's data that are polled. */
export type DataPart =
  | 'racks'
  | 'places'
  | 'machines'
  | 'checks'
  | 'gates'
  | 'storage'
  | 'platform'
  | 'journal'
  | 'boots';

/** A read request. Plain data, because it may be sent to a worker thread. */
export interface ReadRequest {
  readonly part: DataPart;
  readonly chosen: SelectedRack;
  /** A process holds the rack lock. */
  readonly isRackBusy: boolean;
  /** No data has been shown for this part yet. */
  readonly isFirst: boolean;
}

interface DataSource<Name extends DataPart> {
  /** Delay between a response and the next poll, while a page shows this part. */
  readonly every: Millis;
  /** Minimum delay per machine, so that large racks are polled less often. */
  readonly everyByMachine?: Millis;
  readonly read: (
    chosen: SelectedRack,
    world: World,
    request: ReadRequest,
  ) => Promise<RackFacts[Name]['value'] | undefined>;
}

/** How each part is read, using the same code as the matching command. Modules load when a page first needs them. */
export const sources: { readonly [Name in DataPart]: DataSource<Name> } = {
  racks: {
    every: seconds(5),
    read: async (_, world) => {
      const { listRacks } = await import('../actions/inspect/get-racks.ts');
      const { items } = await listRacks(world);
      return items.map(({ name, pid, lastEventAt = 'never', outcome = 'unknown' }) => ({
        name,
        now: pid === undefined ? 'idle' : `running (pid ${pid})`,
        lastSeen: lastEventAt,
        outcome: pid === undefined ? outcome : '',
      }));
    },
  },
  places: {
    every: seconds(10),
    read: async ({ rackFile, ...chosen }, world) => {
      if (rackFile === undefined) return undefined;
      const { loadRack } = await import('../session/rack/load-rack.ts');
      const { spec } = (await loadRack(rackFile, stateOf(chosen), world)).rackFile;
      return spec.machines.map(({ name, failureDomain: { rack } = {}, unit }) => ({
        name,
        ...(rack === undefined ? {} : { rack }),
        ...(unit === undefined ? {} : { unit }),
      }));
    },
  },
  machines: {
    every: seconds(10),
    everyByMachine: millis(60),
    // An active run queries the machines itself, so use the cache to avoid slowing it down.
    read: async ({ rackFile, ...chosen }, world, { isRackBusy }) => {
      if (rackFile === undefined) return [];
      const { collectMachines } = await import('../session/rack/collect-machines.ts');
      return (await collectMachines(rackFile, { ...stateOf(chosen), cached: isRackBusy, keeps: false }, world)).items;
    },
  },
  checks: {
    every: seconds(20),
    read: async ({ rackFile, ...chosen }, world) => {
      if (rackFile === undefined) return undefined;
      const { statusJob } = await import('../actions/inspect/status.ts');
      const { checkStatus } = await import('../../agent/status/check-status.ts');
      return checkStatus(await statusJob(rackFile, stateOf(chosen), world), world);
    },
  },
  gates: {
    // Every gate queries every machine, and some sample for 30 s.
    every: minutes(2),
    everyByMachine: seconds(1),
    read: async ({ rackFile, ...chosen }, world) => {
      if (rackFile === undefined) return undefined;
      const { evaluateUpgradeGates } = await import('../actions/upgrade/check-upgrade.ts');
      return evaluateUpgradeGates(rackFile, stateOf(chosen), world);
    },
  },
  storage: {
    every: seconds(10),
    read: async ({ rackFile, ...chosen }, world, { isFirst }) => {
      if (rackFile === undefined) return undefined;
      const { hasStorageProblem, listStorage } = await import('../actions/storage/storage-status.ts');
      // The resync rate needs a second sample, which the first render does not wait for.
      const second = isFirst ? undefined : { clock: world.clock };
      const listing = await listStorage(rackFile, world, stateOf(chosen), second);
      return toTable(listing, hasStorageProblem, ({ node }) => [node]);
    },
  },
  platform: {
    every: seconds(10),
    read: async ({ rackFile }, world) => {
      if (rackFile === undefined) return undefined;
      const { isReady, listPlatform } = await import('../actions/platform/platform-status.ts');
      return toTable(
        await listPlatform(rackFile, world),
        (layer) => !isReady(layer),
        () => [],
      );
    },
  },
  journal: {
    every: seconds(3),
    read: async ({ stateDirectory }, world) => {
      if (stateDirectory === undefined) return undefined;
      const { listEntries } = await import('../actions/inspect/journal.ts');
      const path = `${stateDirectory}/journal.jsonl`;
      const { text, older } = await readJournalText(path, world.files);
      const { entries, broken } = readJournal(text);
      const fault = broken === undefined ? older : journalBroken({ path, ...broken });
      const { heads, rows } = toTable(
        listEntries(entries.toReversed()),
        ({ record }) => record.type === 'step.failed',
        ({ record }) => machinesOf(record),
      );
      const first =
        fault === undefined
          ? []
          : [{ id: 'broken', cells: ['', 'broken', fault.message], machines: [], isProblem: true }];
      return { heads, rows: [...first, ...rows] };
    },
  },
  boots: {
    // The active run reports its own boots through events.
    every: minutes(10),
    read: async ({ stateDirectory }, world) => {
      if (stateDirectory === undefined) return undefined;
      const { readBoots } = await import('../actions/boot/boot-trace.ts');
      return readBoots(stateDirectory, world);
    },
  },
};

const stateOf = ({ state }: Pick<SelectedRack, 'state'>) => (state === undefined ? {} : { state });

/** Reads one part and returns its value, or the reason it is unavailable. */
export async function readPart(request: ReadRequest, world: World): Promise<Reading<unknown>> {
  const { part, chosen } = request;
  try {
    const value = await sources[part].read(chosen, world, request);
    if (value !== undefined) return { value };
    return part === 'places'
      ? {}
      : { problem: 'This page needs the rack file. Open the TUI in the directory that contains it.' };
  } catch (thrown) {
    return { problem: faultFrom(thrown).message };
  }
}

/** Converts a listing to the columns that its command prints without `-o wide`. */
function toTable<Item>(
  { items, columns, nameOf }: Listing<Item>,
  isProblem: (item: Item) => boolean,
  about: (item: Item) => readonly string[],
): Listed {
  const shown = columns.filter(({ isWide }) => isWide !== true);
  return {
    heads: shown.map(({ head }) => head),
    rows: items.map((item) => ({
      id: nameOf(item),
      cells: shown.map(({ cell }) => cell(item)),
      machines: about(item),
      isProblem: isProblem(item),
    })),
  };
}
