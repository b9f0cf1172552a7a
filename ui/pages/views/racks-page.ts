import type { Page, PageContent, PageRow } from '../page.ts';
import { type KnownRack, type RackFacts, staleWarning } from '../rack-facts.ts';
import { type MachineSummary, subjectOf, summarizeMachines } from './machine-summaries.ts';

/** Shows machines by physical position, then the user's other racks. Without a rack, shows how to create one. */
export const racksPage: Page = {
  name: 'racks',
  key: '1',
  about: 'machines by rack and unit, and the other racks known to this host',
  content: (facts, _, __, { isUtf8 }) => (facts.rack === undefined ? rackPicker(facts) : rackLayout(facts, isUtf8)),
};

const collator = new Intl.Collator('en', { numeric: true });

/** Sorts by rack name, then from top to bottom. Machines without a position come last, in rack file order. */
function comparePlaces({ place: one }: MachineSummary, { place: other }: MachineSummary): number {
  if (one?.rack !== other?.rack) {
    if (one?.rack === undefined) return 1;
    return other?.rack === undefined ? -1 : collator.compare(one.rack, other.rack);
  }
  return (other?.unit ?? 0) - (one?.unit ?? 0);
}

function rackLayout(facts: RackFacts, isUtf8: boolean): PageContent {
  const machines = summarizeMachines(facts);
  const isPlaced = machines.some(({ place }) => place?.rack !== undefined || place?.unit !== undefined);
  const isCabled = machines.some((machine) => portsOf(machine) !== '');
  const others = (facts.racks.value ?? []).filter(({ name }) => name !== facts.rack);
  return {
    heads: [
      ...(isPlaced ? ['RACK', 'UNIT'] : []),
      '  MACHINE',
      'STATE',
      ...(isCabled ? ['SWITCH PORT'] : []),
      'ACTIVITY',
    ],
    detailColumn: 'ACTIVITY',
    caveat: staleWarning(facts.places, facts.machines),
    rows: [
      ...(isPlaced ? machines.toSorted(comparePlaces) : machines).map((machine) =>
        rowOf(machine, { isPlaced, isCabled, isUtf8 }),
      ),
      ...others.map(({ name, now, lastSeen, outcome }): PageRow => {
        const last = `last active ${lastSeen}${outcome === '' ? '' : `: ${outcome}`}`;
        return {
          ...openable(name),
          cells: [...(isPlaced ? ['', ''] : []), `  other rack: ${name}`, now, ...(isCabled ? [''] : []), last],
        };
      }),
    ],
    empty:
      facts.places.problem ??
      (facts.machines.value === undefined
        ? 'Loading...'
        : 'The rack file lists no machines, and none have been discovered.'),
  };
}

const portsOf = ({ report }: MachineSummary): string =>
  (report?.switchPorts ?? []).map((one) => `${one.switch} ${one.port}`).join(', ');

function rowOf(
  machine: MachineSummary,
  { isPlaced, isCabled, isUtf8 }: Readonly<Record<'isPlaced' | 'isCabled' | 'isUtf8', boolean>>,
): PageRow {
  const { id, label, state, does, place } = machine;
  return {
    id,
    ...subjectOf(machine),
    cells: [
      ...(isPlaced ? [place?.rack ?? '', place?.unit === undefined ? '' : String(place.unit)] : []),
      `${isUtf8 ? state.glyph : state.ascii} ${label}`,
      { text: state.word, tone: state.tone },
      ...(isCabled ? [portsOf(machine)] : []),
      does,
    ],
  };
}

/** The `rack/` prefix cannot collide with a machine's row ID. */
const openable = (rack: string) => ({ id: `rack/${rack}`, rack });

const wizardOn = (link: string) => `rackwright wizard --interface ${link}`;

function rackPicker({ racks, interfaces, isReadOnly }: RackFacts): PageContent {
  const known: readonly KnownRack[] = racks.value ?? [];
  if (racks.value === undefined || known.length > 0 || isReadOnly)
    return {
      heads: ['RACK', 'STATUS', 'LAST ACTIVE', 'OUTCOME'],
      rows: [
        ...known.map(({ name, now, lastSeen, outcome }) => ({
          ...openable(name),
          cells: [name, now, lastSeen, outcome],
        })),
        ...(isReadOnly || known.length === 0 ? [] : interfaces).map((name) => ({
          id: name,
          cells: [`new rack on ${name}`, '', '', ''],
          next: wizardOn(name),
        })),
      ],
      empty: racks.problem ?? (racks.value === undefined ? 'Loading...' : 'No racks found.'),
    };
  return {
    heads: ['TO START, SELECT THE NETWORK THAT YOUR MACHINES BOOT FROM'],
    rows: interfaces.map((name) => ({
      id: name,
      cells: [`${name}: discover the machines on this network and create a rack file`],
      next: wizardOn(name),
    })),
    empty: 'This host has no network interface that machines could boot from.',
  };
}
