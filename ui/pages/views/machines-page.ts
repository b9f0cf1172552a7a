import type { MachineReport } from '../../../core/machines/machine-report.ts';
import { renderAge, renderMebibytes } from '../../reports/machine-table.ts';
import { memoizeByObject } from '../../run/memoize-by-object.ts';
import { renderBytes } from '../../text/render-bytes.ts';
import type { Page, PageRow } from '../page.ts';
import { staleWarning } from '../rack-facts.ts';
import { type MachineSummary, subjectOf, summarizeMachines } from './machine-summaries.ts';

/** Lists the machines of the rack file and all other discovered machines. */
export const machinesPage: Page = {
  name: 'machines',
  key: '2',
  about: 'state and activity of each machine',
  content: (facts, _, __, { isUtf8 }) => ({
    heads: ['  MACHINE', 'STATE', 'ADDRESS', 'ACTIVITY', 'TALOS', 'MEMORY', 'DISKS', 'SEEN', 'PRODUCT'],
    spare: ['PRODUCT', 'SEEN', 'DISKS', 'MEMORY', 'TALOS', 'ADDRESS'],
    detailColumn: 'ACTIVITY',
    caveat: staleWarning(facts.places, facts.machines),
    rows: summarizeMachines(facts).map((machine) => rowOf(machine, isUtf8)),
    empty:
      facts.places.problem ??
      facts.machines.problem ??
      (facts.machines.value === undefined ? 'Loading...' : 'No machines found.'),
  }),
};

function rowOf(machine: MachineSummary, isUtf8: boolean): PageRow {
  const { id, label, address, state, does, report } = machine;
  const now = [`${isUtf8 ? state.glyph : state.ascii} ${label}`, { text: state.word, tone: state.tone }, address, does];
  return { id, cells: now.concat(report === undefined ? unreported : cellsOf(report)), ...subjectOf(machine) };
}

const unreported = ['', '', '', '', ''];

const cellsOf = memoizeByObject(({ talos, memory, disks, ageSeconds, system }: MachineReport) => [
  talos?.version ?? '',
  memory === undefined ? '' : renderMebibytes(memory.totalMiB),
  disks === undefined
    ? ''
    : `${disks.length} (${renderBytes(disks.reduce((sum, { sizeBytes }) => sum + Number(sizeBytes), 0))})`,
  ageSeconds === undefined ? '' : `${renderAge(ageSeconds)} ago`,
  system?.product ?? '',
]);
