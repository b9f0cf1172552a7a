import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { diskChanged } from '../../../installer/steps/installer-faults.ts';
import type { DataDisk } from '../disks/data-disks.ts';
import { judgePool, type PoolLook } from './judge-pool.ts';
import { type MachinePool, stepIdOf } from './machine-pool.ts';
import { disksNotFree } from './pool-faults.ts';
import { atWork, stillAtWork } from './still-at-work.ts';

export interface MakePool extends MachinePool {
  /** The disks that the operator was shown; none for a machine that was held back. */
  readonly approved: readonly DataDisk[];
  /** Reads machine and LINSTOR now. */
  readonly look: (wanted: MachinePool, signal: AbortSignal) => Promise<PoolLook>;
  readonly create: (wanted: MachinePool, disks: readonly DataDisk[], signal: AbortSignal) => Promise<void>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/** A machine has its pool for volumes. Made of the disks that were shown, while both Talos and who makes it call them empty. */
export function makePool({ approved, look, create, clock, ...wanted }: MakePool): Step {
  const {
    entry: { name },
    pool,
  } = wanted;
  let isAtWork = stillAtWork(clock);
  return defineStep<readonly DataDisk[]>({
    id: stepIdOf('pool', wanted),
    title: `${name} has the pool ${pool.name} for volumes (${pool.kind}${pool.mirror ? ', mirrored' : ''})`,
    machine: name,
    after: [],
    timeout: minutes(20),
    turn: { of: 'pool', limit: 10 },
    async check({ uncertain }, signal) {
      const verdict = judgePool(wanted, await look(wanted, signal));
      if (verdict.kind === 'made') return done;
      if (verdict.kind === 'unclear') return blocked(verdict.reason);
      if (uncertain && isAtWork()) return blocked(atWork);
      if (verdict.kind === 'other')
        throw disksNotFree({ names: [name], reasons: [`it has ${verdict.pools.join(', ')}`] });
      if (verdict.kind === 'refused') throw disksNotFree({ names: [name], reasons: verdict.reasons });
      const { disks } = verdict;
      if (idsOf(disks) !== idsOf(approved))
        throw diskChanged({ name, approved: idsOf(approved) || 'none', now: idsOf(disks) });
      return todo(`has ${disks.map(({ disk }) => disk.path).join(', ')} for it`, {
        found: disks,
        memory: { disks: idsOf(disks) },
      });
    },
    gates: [stillFree(wanted, look)],
    async apply(disks, signal) {
      await create(wanted, disks, signal).finally(() => {
        isAtWork = stillAtWork(clock);
      });
    },
  });
}

/** LINSTOR is told paths, which a boot may give to other disks. */
const stillFree = (wanted: MachinePool, look: MakePool['look']): Gate<readonly DataDisk[]> => ({
  id: 'disks-free',
  title: 'Each disk is still the one that was shown, at the same path, and empty',
  // LINSTOR forces ZFS onto whatever is there.
  isFinal: true,
  async check(found, signal) {
    const now = judgePool(wanted, await look(wanted, signal));
    const isSame = now.kind === 'free' && placesOf(now.disks) === placesOf(found);
    return isSame ? pass : wait('its disks are not what they were a moment ago');
  },
});

const idsOf = (disks: readonly DataDisk[]) =>
  disks
    .map(({ id }) => id)
    .toSorted()
    .join(', ');

const placesOf = (disks: readonly DataDisk[]) =>
  disks
    .map(({ disk, id }) => `${id} ${disk.path}`)
    .toSorted()
    .join(', ');
