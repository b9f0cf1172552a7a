import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Millis } from '../../../core/values/millis.ts';
import type { CreatePoolOptions } from './create-pool.ts';
import { evaluatePool, type PoolVerdict } from './evaluate-pool.ts';
import { type MachinePool, poolStepId } from './machine-pool.ts';
import { pendingRequestReason, pendingRequestTimer } from './pending-request.ts';

export interface InspectPoolDisksOptions extends MachinePool, Pick<CreatePoolOptions, 'inspect' | 'clock'> {
  readonly timeout: Millis;
  /** An earlier run requested the pool from LINSTOR and did not see the result. */
  readonly wasRequested: boolean;
  readonly report: (verdict: PoolVerdict) => void;
}

/**
 * A read-only step that runs before planning: asks Talos and LINSTOR whether a machine has its pool or can create it.
 */
export function inspectPoolDisksStep({
  inspect,
  clock,
  timeout,
  wasRequested,
  report,
  ...wanted
}: InspectPoolDisksOptions): Step {
  const { entry, pool } = wanted;
  const mayBeCreating = pendingRequestTimer(clock);
  return {
    id: poolStepId('disks', wanted),
    title: `Inspect the disks for pool ${pool.name} on ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout,
    turn: { of: 'disks', limit: 10 },
    async check(_past, signal) {
      const verdict = evaluatePool(wanted, await inspect(wanted, signal));
      if (verdict.kind === 'unclear') return blocked(verdict.reason);
      // A partly created pool looks like a non-empty disk.
      if (verdict.kind === 'refused' && wasRequested && mayBeCreating()) return blocked(pendingRequestReason);
      report(verdict);
      return done;
    },
  };
}
