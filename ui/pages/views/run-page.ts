import { type Millis, millis, minutes, renderDuration } from '../../../core/values/millis.ts';
import { machineStates } from '../../run/machine-state.ts';
import { type Lane, lanesOf } from '../../run/run-lanes.ts';
import { type RunView, type StepView, stepStartTime } from '../../run/run-view.ts';
import { stripApprovals } from '../keys/strip-approvals.ts';
import type { Cell, Page, PageRow } from '../page.ts';
import { isRunActive } from '../rack-facts.ts';

/** Shows one lane per machine and one for rack-wide steps: the current step, its elapsed time and why it is waiting. */
export const runPage: Page = {
  name: 'run',
  key: '3',
  about: 'progress of the run per machine, and what each is waiting for',
  content: (facts, _, now, { isUtf8 }) => {
    const { run, isOwnRun = false } = facts;
    const isOver = !isRunActive(facts);
    const { listening: __, ...silent } = run;
    const lanes = isOver ? lanesOf(silent, now).map(markUnfinished) : lanesOf(run, now);
    // Without estimates, the reason column gets the space.
    const hasEstimates = !isOver && lanes.some(({ left }) => left !== undefined);
    const rows = lanes.map(
      (lane): PageRow => ({
        id: lane.name,
        ...(lane.machine === undefined ? {} : { machine: lane.machine }),
        ...(lane.stranger === undefined ? {} : { stranger: lane.stranger }),
        ...(isOver ? retryOf(lane, run) : {}),
        cells: cellsOf(lane, now, { isUtf8, hasEstimates }),
      }),
    );
    return {
      heads: ['  NAME', 'DONE', 'STEP', 'ELAPSED', ...(hasEstimates ? ['LEFT'] : []), 'REASON'],
      detailColumn: 'REASON',
      // The run's own TUI has already printed the outcome above.
      rows: [...(isOver && !isOwnRun ? resumeRows(run) : []), ...rows],
      empty: run.command === '' ? 'No runs recorded for this rack.' : 'No plan yet.',
    };
  },
};

/** Marks a step that was active when the run ended: it is no longer awaited, and its result is unknown. */
function markUnfinished({ active, ...lane }: Lane): Lane {
  if (active === undefined) return lane;
  return { ...lane, state: machineStates.unknown, why: `not finished${lane.why === '' ? '' : `: ${lane.why}`}` };
}

/** Returns the row for resuming: the run's suggested command, or its own command if it was killed. */
function resumeRows({ command, outcome }: RunView): readonly PageRow[] {
  const next = outcome === undefined ? command : (outcome.next ?? '');
  const fault = outcome?.fault;
  const message = fault === undefined ? next : `${fault.title}. ${fault.remedy}`;
  if (message === '') return [];
  const cells = [{ text: '  next', tone: 'loud' } as const, '', '', '', message];
  return [{ id: '/next', cells, ...(next === '' ? {} : { next }) }];
}

/** Builds the retry command. A non-idempotent step needs `--retry`; other steps only need a rerun. */
function retryOf({ fault }: Lane, { command }: RunView): Pick<PageRow, 'retry'> {
  const again = fault === undefined ? undefined : stripApprovals(command);
  if (fault === undefined || again === undefined) return {};
  const words = [...again, ...(fault.retry === undefined ? [] : ['--retry', fault.retry])];
  return { retry: { words, caution: `${fault.state} ${fault.remedy}` } };
}

function cellsOf(
  { name, state, done, does, active, left, why }: Lane,
  now: Millis,
  { isUtf8, hasEstimates }: { readonly isUtf8: boolean; readonly hasEstimates: boolean },
): readonly Cell[] {
  return [
    { text: `${isUtf8 ? state.glyph : state.ascii} ${name}`, tone: state.tone },
    done === undefined ? '' : `${done.count}/${done.of}`,
    { text: does, tone: state.tone },
    active === undefined ? '' : renderSpan(active, now),
    ...(hasEstimates ? [left === undefined ? '' : `~${Math.ceil(left / minutes(1))}m`] : []),
    why,
  ];
}

/** Formats a step's elapsed time and timeout: `2m59s of 30m`. Empty before the step starts. */
export function renderSpan(step: StepView, now: Millis): string {
  const [begun, deadline] = [stepStartTime(step), step.deadline];
  if (begun === undefined) return '';
  const span = renderDuration(millis(now - begun));
  return deadline === undefined ? span : `${span} of ${Math.round((deadline - begun) / minutes(1))}m`;
}
