import { defineFault } from '../../../core/fault.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { DiskObservation } from '../disks/data-disks.ts';
import { diskNameOf } from '../disks/read-disk-contents.ts';
import type { NodeAgentClient } from '../node-agent/node-agent-client.ts';
import { type MachinePool, nodePoolOf, poolStepId } from '../pools/machine-pool.ts';
import { describePoolChange, isPoolUpToDate, type KnownPoolChange, readPoolChange } from './read-pool-change.ts';

const poolNotUpdated = defineFault<{ name: string; reasons: readonly string[] }>('agent/pool-not-arranged', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `The storage pool on ${name} does not match the rack file: ${reasons.join('; ')}`,
  state: () => 'Its volumes are still available, and no data was lost.',
  remedy: () => 'Fix the problems above and run the same command again; it resumes where it stopped.',
});

export interface UpdatePoolOptions {
  readonly of: MachinePool;
  /** The change that the operator approved. */
  readonly approved: KnownPoolChange;
  readonly inspect: (entry: MachineSpec, signal: AbortSignal) => Promise<DiskObservation>;
  readonly agent: Pick<NodeAgentClient, 'compare' | 'arrange'>;
}

/** Changes a pool to use exactly the disks that `storage` selects. Its volumes stay online. */
export const updatePoolStep = ({ of, of: { entry, pool }, approved, inspect, agent }: UpdatePoolOptions): Step =>
  defineStep<KnownPoolChange>({
    id: poolStepId('arrange-pool', of),
    title: `Update pool ${pool.name} on ${entry.name}: ${describePoolChange(approved) || 'match the rack file'}`,
    machine: entry.name,
    after: [],
    // Moving the data of a large disk competes with workload I/O and can take days.
    timeout: minutes(3 * 24 * 60),
    turn: { of: 'arrange-pool', limit: 1 },
    async check(_past, signal) {
      const { name } = entry;
      const now = await readPoolChange(of, await inspect(entry, signal), agent, signal);
      if (now.kind === 'unclear') return blocked(now.reason);
      if (now.kind === 'refused') throw poolNotUpdated({ name, reasons: now.reasons });
      if (isPoolUpToDate(now)) return done;
      // An interrupted run may have applied part of the change, so a subset of what was approved is accepted.
      const isApproved =
        now.taken.every(({ id }) => approved.taken.some((one) => one.id === id)) &&
        now.given.every(({ serial, wwid }) => approved.given.some((one) => one.serial === serial && one.wwid === wwid));
      if (!isApproved)
        throw poolNotUpdated({
          name,
          reasons: [`the required change (${describePoolChange(now)}) was not in the approved plan`],
        });
      return todo(describePoolChange(now), { found: now, memory: { change: describePoolChange(now) } });
    },
    async apply({ wanted }, signal) {
      const names = wanted.map(({ id }) => diskNameOf(id));
      const { obstacles } = await agent.arrange(entry.name, nodePoolOf(of), names, signal);
      if (obstacles.length > 0) throw poolNotUpdated({ name: entry.name, reasons: obstacles });
    },
  });
