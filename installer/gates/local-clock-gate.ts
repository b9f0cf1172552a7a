import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { localClockCheck } from '../preflight/local-clock-check.ts';
import { type LocalClockProbe, probeLocalClock } from '../preflight/probes/probe-local-clock.ts';
import type { PlannedFacts } from './planned-facts.ts';

const localClockWrong = defineFault<{ says: string; hint: string }>('installer/own-clock-wrong', {
  kind: 'operator',
  exitCode: 3,
  title: ({ says }) => `Cannot generate secrets or bootstrap etcd with a wrong clock: ${says}`,
  state: () => 'Certificates generated now would be invalid, or would expire early, on machines with a correct clock.',
  remedy: ({ hint }) => `${hint} Then run the same command again, or use --override own-clock=REASON.`,
});

/**
 * Requires that this computer's clock is not known to be wrong. It guards the steps that create a cluster and take
 * their time from this computer, or from a machine that it has set. It also runs when no disk is left to write and the
 * other preflight checks are skipped.
 */
export const localClockGate = (spec: RackSpec, ports: LocalClockProbe, { checks, overrides }: PlannedFacts): Gate => ({
  id: localClockCheck.id,
  title: "This computer's clock is correct",
  async check(_found, signal) {
    const probes = { ownClock: await probeLocalClock(spec, ports, signal) };
    const { status, says, hint = '' } = localClockCheck.evaluate({ spec, rack: { machines: new Map() }, probes });
    if (status !== 'fail') return pass;
    const reason = overrides.find(({ check }) => check === localClockCheck.id)?.reason;
    if (reason === undefined) return stop(localClockWrong({ says, hint }));
    // Overrides that were in the plan are already in the journal.
    const isRecorded = checks.some(({ check, override }) => check === localClockCheck.id && override !== undefined);
    return isRecorded ? pass : { kind: 'pass', overridden: [{ check: localClockCheck.id, says, reason }] };
  },
});
