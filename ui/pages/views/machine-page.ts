import { explainStall } from '../../../core/boots/explain-stall.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { describeMachine } from '../../reports/describe-machine.ts';
import { isActive, type StepView } from '../../run/run-view.ts';
import { renderTimeOfDay } from '../../text/timestamp.ts';
import { type Page, type PageRow, textOf } from '../page.ts';
import { isRunActive, type Listed, type RackFacts, type Reading, staleWarning } from '../rack-facts.ts';
import { checkRows } from './checks-page.ts';
import { renderSpan } from './run-page.ts';

/** A machine's journal covers its whole lifetime, so only this many entries are shown. */
const latestEntries = 10;

/** Shows the details of one machine, identified by its name, or by a MAC address if it is not in the rack file. */
export const machinePage: Page = {
  name: 'machine',
  about: 'one machine: steps, checks, hardware, disks, storage, boot, journal and kernel log',
  content: (facts, { machine = '' }, now, style) => {
    const { run, machines, places, kernel } = facts;
    const report = machines.value?.find(({ name, macs }) => name === machine || macs.some((mac) => mac === machine));
    const isUnknownMachine = machine.includes(':');
    const name = report?.name ?? machine;
    const steps = run.steps.filter((step) => step.machine === name);
    const sections = {
      'Steps of the last run': steps.map((step) => stepLine(step, isRunActive(facts), now)),
      Checks: checkRows(facts, name).map(({ cells }) => lineOf(cells.map(textOf))),
      Details:
        report === undefined
          ? [machines.problem ?? (machines.value === undefined ? 'Loading...' : 'The machine has not responded yet.')]
          : describeMachine(report, style),
      Storage: linesAbout(name, facts.storage),
      'Last boot': bootLines(machine, facts, now),
      'Journal (newest first)': linesAbout(name, facts.journal).slice(0, latestEntries),
      'Kernel log (live)': [
        ...(kernel.value ?? []).map(kernelLine),
        ...(kernel.problem === undefined ? [] : [kernel.problem]),
      ],
    };
    const subject = isUnknownMachine && report?.name === undefined ? { stranger: machine } : { machine: name };
    const rows = Object.entries(sections).flatMap(([title, lines]) =>
      (lines.length === 0 ? [] : ['', `${title}:`, ...lines.map((line) => `  ${line}`)]).map(
        // IDs are per section, so that changes in one section do not move the cursor in another.
        (text, at): PageRow => ({
          id: `${title}/${at}`,
          cells: [at === 1 ? { text, tone: 'loud' } : text],
          ...subject,
        }),
      ),
    );
    return { rows: rows.slice(1), empty: '', caveat: staleWarning(places, machines, facts.checks, facts.storage) };
  },
};

const lineOf = (cells: readonly string[]): string => cells.filter((cell) => cell !== '').join('  ');

/**
 * Shortens a kernel log line to its time and, for errors, its priority. The full prefix would fill half of a small
 * terminal, and Talos logs all its own messages as warnings.
 */
const kernelLine = (line: string): string =>
  line.replace(
    /^\s*\w+: +(?:(emerg|alert|crit|err)|\w+): \[[\d-]+T([\d:]{8})[^\]]*\]:/,
    (_, bad: string | undefined, time: string) => (bad === undefined ? time : `${time} ${bad}:`),
  );

const linesAbout = (name: string, { value }: Reading<Listed>): readonly string[] =>
  (value?.rows ?? []).filter(({ machines }) => machines.includes(name)).map(({ cells }) => lineOf(cells));

function stepLine(step: StepView, isRunning: boolean, now: Millis): string {
  const { title, status, reason, fault } = step;
  if (isActive(step) && !isRunning) return `${title}: not finished when the run ended`;
  const span = isActive(step) ? ` for ${renderSpan(step, now)}` : '';
  const why = fault?.title ?? (status === 'done' ? undefined : reason);
  return `${title}: ${status}${span}${why === undefined ? '' : `: ${why}`}`;
}

function bootLines(wanted: string, facts: RackFacts, now: Millis): readonly string[] {
  const among = (all: RackFacts['run']['boots'] | undefined) =>
    [...(all?.values() ?? [])].findLast(({ machine, mac }) => machine === wanted || mac === wanted);
  const seen = among(facts.run.boots);
  const moments = (seen ?? among(facts.boots.value))?.moments ?? [];
  const stall = seen !== undefined && isRunActive(facts) ? explainStall(seen, now) : undefined;
  return [
    ...moments.map(({ at, says }) => `${at.slice(0, 10)} ${renderTimeOfDay(at)}  ${says}`),
    ...(stall === undefined ? [] : [`Boot stalled: ${stall.cause}`, stall.remedy]),
  ];
}
