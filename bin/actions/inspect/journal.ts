import type { ExitCode } from '../../../core/fault.ts';
import { readJournalText } from '../../../core/journal/end-marker.ts';
import type { JournalEntry } from '../../../core/journal/journal.ts';
import { journalBroken } from '../../../core/journal/journal-faults.ts';
import { readJournal } from '../../../core/journal/read-journal.ts';
import { plural } from '../../../core/values/plural.ts';
import { describeRecord, machinesOf, renderDocument } from '../../../ui/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { findState } from '../../session/paths/find-state.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { type Listing, printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { withJournal } from '../../session/rack/with-journal.ts';
import type { World } from '../../session/world.ts';

export interface JournalFlags {
  readonly state?: string;
  readonly output?: ListOutput;
  readonly machine?: string;
  readonly step?: string;
}

const journalIn = (stateDirectory: string) => `${stateDirectory}/journal.jsonl`;

async function read(path: string, flags: JournalFlags, world: World) {
  const stateDirectory = await findState(path, flags, world);
  const file = journalIn(stateDirectory);
  const { text, older } = await readJournalText(file, world.files);
  const reading = readJournal(text);
  const fault = reading.broken === undefined ? older : journalBroken({ path: file, ...reading.broken });
  return { file, fault, ...reading };
}

export const verifyJournal = (path: string, flags: JournalFlags, world: World) =>
  reportFaults(world, async () => {
    const { file, fault, entries, voided, broken, hasTornEnd } = await read(path, flags, world);
    if (fault !== undefined) {
      if (flags.output !== 'table')
        await write(world, flags, { path: file, isWhole: false, ...(broken ?? { why: fault.message }) });
      throw fault;
    }
    const found = {
      path: file,
      isWhole: true,
      entries: entries.length,
      voidedLines: voided,
      hasTornEnd,
      lastHash: entries.at(-1)?.hash,
    };
    if (flags.output !== 'table') await write(world, flags, found);
    else {
      const more = [
        ...(voided === 0 ? [] : [`${plural(voided, 'line')} from a superseded writer ignored`]),
        ...(hasTornEnd ? ['the next run will truncate an incomplete last line left by a crash'] : []),
      ];
      const last = entries.length === 0 ? 'the journal is empty' : `last hash ${entries.at(-1)?.hash ?? ''}`;
      printLines(world, [
        `${file} is intact: ${plural(entries.length, 'entry', 'entries')}; ${[last, ...more].join('; ')}`,
      ]);
    }
    return 0;
  });

export const showJournal = (path: string, flags: JournalFlags, world: World) =>
  reportFaults(world, async () => {
    const { fault, entries } = await read(path, flags, world);
    const chosen = entries.filter((entry) => matchesFilter(entry, flags));
    await printListing(listEntries(chosen), flags.output ?? 'table', world);
    // Print the readable entries first, then report the corruption.
    if (fault !== undefined) throw fault;
    return 0;
  });

export const listEntries = (items: readonly JournalEntry[]): Listing<JournalEntry> => ({
  kind: 'JournalEntryList',
  items,
  nameOf: ({ seq }) => `entry/${seq}`,
  columns: [
    { head: 'ENTRY', cell: ({ seq }) => String(seq) },
    { head: 'TIME', cell: ({ at }) => at },
    { head: 'EVENT', cell: ({ record }) => describeRecord(record) },
    { head: 'HASH', cell: ({ hash }) => hash, isWide: true },
  ],
});

export const compactJournal = (path: string, flags: JournalFlags, world: World) =>
  reportFaults(world, async () => {
    const stateDirectory = await findState(path, flags, world);
    return withJournal<ExitCode>({ stateDirectory }, world, async (journal) => {
      const file = journalIn(stateDirectory);
      const before = journal.entries.length;
      const archive = await journal.compact(world.files);
      printLines(world, [
        archive === undefined
          ? `Nothing to compact in ${file} (${plural(before, 'entry', 'entries')}).`
          : `Compacted ${file} from ${before} to ${plural(journal.entries.length, 'entry', 'entries')}; the original is archived in ${archive}`,
      ]);
      return 0;
    });
  });

const matchesFilter = ({ record }: JournalEntry, { machine, step }: JournalFlags) =>
  (machine === undefined || machinesOf(record).includes(machine)) &&
  (step === undefined || ('step' in record && record.step === step));

async function write({ out }: World, { output }: JournalFlags, value: unknown): Promise<void> {
  out.write(await renderDocument(value, output === 'yaml' ? 'yaml' : 'json'));
}
