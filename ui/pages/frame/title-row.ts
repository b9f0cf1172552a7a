import { type Millis, millis, minutes, renderDuration } from '../../../core/values/millis.ts';
import { plural } from '../../../core/values/plural.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';
import { remainingTime } from '../../run/remaining-time.ts';
import type { RunView } from '../../run/run-view.ts';
import { subcommandOf } from '../../run/subcommand-of.ts';
import type { Row } from '../../screen/screen-row.ts';
import { cutText, lengthOf } from '../../text/fit-text.ts';
import type { TerminalStyle } from '../../text/terminal-style.ts';
import type { PageState } from '../navigation.ts';
import { isRunActive, type RackFacts } from '../rack-facts.ts';

/** Renders the title: rack, run and problem count. On a narrow terminal the run is truncated, never the count. */
export function titleRow(
  { machine }: PageState,
  facts: RackFacts,
  columns: number,
  now: Millis,
  style: TerminalStyle,
): Row {
  const { rack = 'no rack selected', checks } = facts;
  const problems = (checks.value ?? []).filter(({ severity }) => severity === 'critical' || severity === 'warning');
  const subject = machine === undefined ? '' : ` > ${machine}`;
  const problemCount = problems.length === 0 ? '' : `   ${plural(problems.length, 'problem')} (page 4)`;
  const availableWidth = Math.max(0, columns - 1 - lengthOf(rack + subject + problemCount));
  return [
    { text: rack, tone: 'loud' },
    { text: subject },
    { text: cutText(`   ${runSummary(facts, now)}`, availableWidth, style), tone: facts.isRackBusy ? 'busy' : 'quiet' },
    { text: problemCount, tone: 'bad' },
  ];
}

function runSummary(facts: RackFacts, now: Millis): string {
  const { run, isRackBusy } = facts;
  const { command, steps, outcome, startedAt } = run;
  if (command === '') return isRackBusy ? 'run in progress' : 'idle';
  if (!isRunActive(facts))
    return `${subcommandOf(command)} ${outcome === undefined ? 'terminated unexpectedly' : `ended: ${outcome.text}`}`;
  const done =
    steps.length === 0
      ? ''
      : `: ${steps.filter(({ status }) => status === 'done').length} of ${plural(steps.length, 'step')}`;
  const startTime = startedAt === undefined ? undefined : parseTimestamp(startedAt);
  const span = startTime === undefined ? '' : ` in ${renderDuration(millis(now - startTime))}`;
  const left = run.paused === undefined && run.interrupted === undefined ? remainingTime(run, now) : undefined;
  const rest = left === undefined ? '' : `, about ${Math.ceil(left / minutes(1))} min left`;
  return `${subcommandOf(command)}${done}${span}${rest}${pauseSummary(run)}`;
}

function pauseSummary({ interrupted, paused }: RunView): string {
  if (interrupted !== undefined) return `   stopping: waiting for ${plural(interrupted.length, 'step')}`;
  return paused === undefined ? '' : `   paused${paused === '' ? '' : `: ${paused}`}`;
}
