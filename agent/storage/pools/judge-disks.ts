import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { judgePool, type PoolVerdict } from './judge-pool.ts';
import { type MachinePool, stepIdOf } from './machine-pool.ts';
import type { MakePool } from './make-pool.ts';
import { atWork, stillAtWork } from './still-at-work.ts';

export interface JudgeDisks extends MachinePool, Pick<MakePool, 'look' | 'clock'> {
  readonly timeout: Millis;
  /** An earlier run has asked LINSTOR for the pool, and did not see how that ended. */
  readonly wasAsked: boolean;
  readonly tell: (verdict: PoolVerdict) => void;
}

/** Before there is a plan: Talos and LINSTOR have said of a machine whether it has its pool, or could. */
export function judgeDisks({ look, clock, timeout, wasAsked, tell, ...wanted }: JudgeDisks): Step {
  const { entry, pool } = wanted;
  const isAtWork = stillAtWork(clock);
  return {
    id: stepIdOf('disks', wanted),
    title: `${entry.name} says what is on the disks for its pool ${pool.name}`,
    machine: entry.name,
    after: [],
    timeout,
    turn: { of: 'disks', limit: 10 },
    async check(_past, signal) {
      const verdict = judgePool(wanted, await look(wanted, signal));
      if (verdict.kind === 'unclear') return blocked(verdict.reason);
      // A pool that is half made looks like a disk that holds something.
      if (verdict.kind === 'refused' && wasAsked && isAtWork()) return blocked(atWork);
      tell(verdict);
      return done;
    },
  };
}
