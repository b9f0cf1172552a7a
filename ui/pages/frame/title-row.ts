import { type Millis, millis, minutes, renderDuration } from '../../../core/values/millis.ts';
import { plural } from '../../../core/values/plural.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';
import { remainingTime } from '../../run/remaining-time.ts';
import type { RunView } from '../../run/run-view.ts';
import { verbOf } from '../../run/verb-of.ts';
import type { Row } from '../../screen/screen-row.ts';
import { cutText, lengthOf } from '../../text/fit-text.ts';
import type { Look } from '../../text/look.ts';
import type { Place } from '../browser.ts';
import { isUnderWay, type RackFacts } from '../rack-facts.ts';

/** Renders the title: rack, run and problem count. On a narrow terminal the run is truncated, never the count. */
export function titleRow({ machine }: Place, facts: RackFacts, columns: number, now: Millis, look: Look): Row {
  const { rack = 'no rack selected', checks } = facts;
  const troubles = (checks.value ?? []).filter(({ severity }) => severity === 'critical' || severity === 'warning');
  const subject = machine === undefined ? '' : ` > ${machine}`;
  const unsafe = troubles.length === 0 ? '' : `   ${plural(troubles.length, 'problem')} (page 4)`;
  const room = Math.max(0, columns - 1 - lengthOf(rack + subject + unsafe));
  return [
    { text: rack, tone: 'loud' },
    { text: subject },
    { text: cutText(`   ${runWords(facts, now)}`, room, look), tone: facts.isRackBusy ? 'busy' : 'quiet' },
    { text: unsafe, tone: 'bad' },
  ];
}

function runWords(facts: RackFacts, now: Millis): string {
  const { run, isRackBusy } = facts;
  const { command, steps, outcome, startedAt } = run;
  if (command === '') return isRackBusy ? 'run in progress' : 'idle';
  if (!isUnderWay(facts))
    return `${verbOf(command)} ${outcome === undefined ? 'terminated unexpectedly' : `ended: ${outcome.text}`}`;
  const done =
    steps.length === 0
      ? ''
      : `: ${steps.filter(({ status }) => status === 'done').length} of ${plural(steps.length, 'step')}`;
  const begun = startedAt === undefined ? undefined : parseTimestamp(startedAt);
  const span = begun === undefined ? '' : ` in ${renderDuration(millis(now - begun))}`;
  const left = run.paused === undefined && run.interrupted === undefined ? remainingTime(run, now) : undefined;
  const rest = left === undefined ? '' : `, about ${Math.ceil(left / minutes(1))} min left`;
  return `${verbOf(command)}${done}${span}${rest}${holdWords(run)}`;
}

function holdWords({ interrupted, paused }: RunView): string {
  if (interrupted !== undefined) return `   stopping: waiting for ${plural(interrupted.length, 'step')}`;
  return paused === undefined ? '' : `   paused${paused === '' ? '' : `: ${paused}`}`;
}
