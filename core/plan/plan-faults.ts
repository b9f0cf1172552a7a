import { defineFault } from '../fault.ts';
import { type Millis, renderDuration } from '../values/millis.ts';

export const stepTimeout = defineFault<{ title: string; after: Millis; reason: string }>('core/step-timeout', {
  kind: 'environment',
  exitCode: 6,
  title: ({ title, after, reason }) => `${title}: timed out after ${renderDuration(after)}; last status: ${reason}`,
  state: () => 'Completed steps remain in effect. Steps that depend on this one were not started.',
  remedy: () => 'Fix the cause shown in the last status, then run the same command again to resume.',
});

export const onceUncertain = defineFault<{ title: string; step: string; reason: string }>('core/once-uncertain', {
  kind: 'operator',
  exitCode: 3,
  title: ({ title, reason }) =>
    `${title}: the step was started earlier, but the machine does not show it as done: ${reason}`,
  state: () => 'The step was not retried, because running it twice could lose data.',
  remedy: ({ step }) =>
    `Check the machine. If it is safe to repeat the step, run the same command with --retry ${step}`,
  retry: ({ step }) => step,
});

export const planImpossible = defineFault<{ step: string; needs: string }>('core/plan-impossible', {
  kind: 'bug',
  title: ({ step, needs }) => `Step ${step} depends on ${needs}, which does not precede it in the plan`,
  state: () => 'Nothing was started.',
  remedy: () => 'Please report this error and attach the rack file.',
});
