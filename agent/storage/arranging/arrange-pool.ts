import { defineFault } from '../../../core/fault.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { DiskLook } from '../disks/data-disks.ts';
import { diskNameOf } from '../disks/read-held-disks.ts';
import type { NodeAgent } from '../node-agent/node-agent.ts';
import { type MachinePool, nodePoolOf, stepIdOf } from '../pools/machine-pool.ts';
import { isSettled, type KnownChange, readPoolChange, renderChange } from './read-pool-change.ts';

const notArranged = defineFault<{ name: string; reasons: readonly string[] }>('agent/pool-not-arranged', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `The pool of ${name} is not as the rack file says: ${reasons.join('; ')}`,
  state: () => 'Its volumes are used as before; nothing of them was lost by this.',
  remedy: () => 'See to what is named, and run the same command again: it goes on where it stopped.',
});

export interface ArrangePool {
  readonly of: MachinePool;
  /** What the operator was shown. */
  readonly approved: KnownChange;
  readonly look: (entry: MachineSpec, signal: AbortSignal) => Promise<DiskLook>;
  readonly agent: Pick<NodeAgent, 'compare' | 'arrange'>;
}

/** The pool of a machine lies on exactly the disks that `storage` names. Its volumes are used meanwhile. */
export const arrangePool = ({ of, of: { entry, pool }, approved, look, agent }: ArrangePool): Step =>
  defineStep<KnownChange>({
    id: stepIdOf('arrange-pool', of),
    title: `The pool ${pool.name} of ${entry.name} ${renderChange(approved) || 'is as the rack file says'}`,
    machine: entry.name,
    after: [],
    // A large disk is copied at the pace of its volumes' users.
    timeout: minutes(3 * 24 * 60),
    turn: { of: 'arrange-pool', limit: 1 },
    async check(_past, signal) {
      const { name } = entry;
      const now = await readPoolChange(of, await look(entry, signal), agent, signal);
      if (now.kind === 'unclear') return blocked(now.reason);
      if (now.kind === 'refused') throw notArranged({ name, reasons: now.reasons });
      if (isSettled(now)) return done;
      // A run that was broken off has done a part of it.
      const isShown =
        now.taken.every(({ id }) => approved.taken.some((one) => one.id === id)) &&
        now.given.every(({ serial, wwid }) => approved.given.some((one) => one.serial === serial && one.wwid === wwid));
      if (!isShown) throw notArranged({ name, reasons: [`it now ${renderChange(now)}, which was not shown to you`] });
      return todo(renderChange(now), { found: now, memory: { change: renderChange(now) } });
    },
    async apply({ wanted }, signal) {
      const names = wanted.map(({ id }) => diskNameOf(id));
      const { obstacles } = await agent.arrange(entry.name, nodePoolOf(of), names, signal);
      if (obstacles.length > 0) throw notArranged({ name: entry.name, reasons: obstacles });
    },
  });
