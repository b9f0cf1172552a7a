import { defineFault } from '../../core/fault.ts';
import { ensureOverridable } from '../../core/plan/override-gates.ts';
import type { Plan } from '../../core/plan/step.ts';
import { withHooks } from '../hooks/rack-hooks.ts';
import { checkSettings } from '../memory/check-settings.ts';
import type { OpenRack } from './open-rack.ts';

const cannotRetry = defineFault<{ step: string; allowed: readonly string[] }>('installer/cannot-retry', {
  kind: 'operator',
  exitCode: 4,
  title: ({ step }) => `--retry ${step}: no such step can be retried`,
  state: () => 'Nothing was started.',
  remedy: ({ allowed }) =>
    allowed.length === 0
      ? 'No non-idempotent step has been started. Remove --retry.'
      : `Steps that can be retried: ${allowed.join(', ')}.`,
});

const otherRack = defineFault<{ rack: string; other: string }>('installer/other-rack', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, other }) => `The state directory belongs to rack ${other}, not ${rack}`,
  state: () => 'Nothing was started.',
  remedy: () => 'Use a separate state directory (--state) for each rack, or omit --state. A cluster cannot be renamed.',
});

/**
 * Journals the start of a run and the `once` steps that the operator allows to be retried. Faults, which leave the
 * journal unchanged: `installer/other-rack`, `installer/settings-changed`, `installer/cannot-retry`,
 * `core/gate-not-overridden`.
 */
export async function startRun(
  rack: OpenRack,
  plan: Plan,
  isFixed: (path: string) => boolean = () => false,
): Promise<void> {
  const { journal, memory, options } = rack;
  const { command, retry, rackFile, gateOverrides = new Map() } = options;
  const name = rackFile.spec.name;
  const other = journal.entries
    .map(({ record }) => record)
    .find((record) => record.type === 'run.started' && record.origin === undefined && record.rack !== name);
  if (other?.type === 'run.started') throw otherRack({ rack: name, other: other.rack });
  checkSettings(rackFile.spec, memory, isFixed);
  ensureOverridable(withHooks(plan, rack), gateOverrides);
  // A retry that was interrupted before its step started again has left only the step's memory.
  const wasStarted = (step: string) => {
    const { uncertain, confirmed, memory: remembered } = journal.pastOf(step);
    return uncertain || confirmed || remembered !== undefined;
  };
  const allowed = plan.filter((step) => step.once && wasStarted(step.id)).map((step) => step.id);
  for (const step of retry) if (!allowed.includes(step)) throw cannotRetry({ step, allowed });
  await journal.append({ type: 'run.started', rack: name, command });
  for (const step of retry) await journal.append({ type: 'step.permitted', step, reason: command });
}
