import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { judgePool, type PoolVerdict } from './judge-pool.ts';
import { type MachinePool, stepIdOf } from './machine-pool.ts';
import type { MakePool } from './make-pool.ts';
import { atWork, stillAtWork } from './still-at-work.ts';

export interface JudgeDisks extends MachinePool, Pick<MakePool, 'look' | 'clock'> {
  readonly timeout: Millis;
  /** An earlier run requested the pool from LINSTOR and did not see the result. */
  readonly wasAsked: boolean;
  readonly tell: (verdict: PoolVerdict) => void;
}

/**
 * A read-only step that runs before planning: asks Talos and LINSTOR whether a machine has its pool or can create it.
 */
export function judgeDisks({ look, clock, timeout, wasAsked, tell, ...wanted }: JudgeDisks): Step {
  const { entry, pool } = wanted;
  const isAtWork = stillAtWork(clock);
  return {
    id: stepIdOf('disks', wanted),
    title: `Inspect the disks for pool ${pool.name} on ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout,
    turn: { of: 'disks', limit: 10 },
    async check(_past, signal) {
      const verdict = judgePool(wanted, await look(wanted, signal));
      if (verdict.kind === 'unclear') return blocked(verdict.reason);
      // A partly created pool looks like a non-empty disk.
      if (verdict.kind === 'refused' && wasAsked && isAtWork()) return blocked(atWork);
      tell(verdict);
      return done;
    },
  };
}
