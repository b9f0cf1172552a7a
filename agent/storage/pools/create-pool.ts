import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { diskChanged } from '../../../installer/steps/installer-faults.ts';
import type { DataDisk } from '../disks/data-disks.ts';
import { evaluatePool, type PoolObservation } from './evaluate-pool.ts';
import { type MachinePool, poolStepId } from './machine-pool.ts';
import { pendingRequestReason, pendingRequestTimer } from './pending-request.ts';
import { disksNotFree } from './pool-faults.ts';

export interface CreatePoolOptions extends MachinePool {
  /** The disks that the operator approved. Empty for a blocked machine. */
  readonly approved: readonly DataDisk[];
  /** Reads the current state from Talos and LINSTOR. */
  readonly inspect: (wanted: MachinePool, signal: AbortSignal) => Promise<PoolObservation>;
  readonly create: (wanted: MachinePool, disks: readonly DataDisk[], signal: AbortSignal) => Promise<void>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/**
 * Creates a storage pool from the approved disks, provided that both Talos and the pool's creator (LINSTOR or the node
 * agent) report them as empty.
 */
export function createPoolStep({ approved, inspect, create, clock, ...wanted }: CreatePoolOptions): Step {
  const {
    entry: { name },
    pool,
  } = wanted;
  let mayBeCreating = pendingRequestTimer(clock);
  return defineStep<readonly DataDisk[]>({
    id: poolStepId('pool', wanted),
    title: `Create storage pool ${pool.name} on ${name} (${pool.kind}${pool.mirror ? ', mirrored' : ''})`,
    machine: name,
    after: [],
    timeout: minutes(20),
    turn: { of: 'pool', limit: 10 },
    async check({ uncertain }, signal) {
      const verdict = evaluatePool(wanted, await inspect(wanted, signal));
      if (verdict.kind === 'made') return done;
      if (verdict.kind === 'unclear') return blocked(verdict.reason);
      if (uncertain && mayBeCreating()) return blocked(pendingRequestReason);
      if (verdict.kind === 'other')
        throw disksNotFree({ names: [name], reasons: [`it has other pools: ${verdict.pools.join(', ')}`] });
      if (verdict.kind === 'refused') throw disksNotFree({ names: [name], reasons: verdict.reasons });
      const { disks } = verdict;
      if (idsOf(disks) !== idsOf(approved))
        throw diskChanged({ name, approved: idsOf(approved) || 'none', now: idsOf(disks) });
      return todo(`will use ${disks.map(({ disk }) => disk.path).join(', ')}`, {
        found: disks,
        memory: { disks: idsOf(disks) },
      });
    },
    gates: [disksFreeGate(wanted, inspect)],
    async apply(disks, signal) {
      await create(wanted, disks, signal).finally(() => {
        mayBeCreating = pendingRequestTimer(clock);
      });
    },
  });
}

/** Rechecks the disks. LINSTOR takes device paths, and a reboot may assign those to other disks. */
const disksFreeGate = (wanted: MachinePool, inspect: CreatePoolOptions['inspect']): Gate<readonly DataDisk[]> => ({
  id: 'disks-free',
  title: 'Each approved disk is still empty and at the same path',
  // Cannot be overridden: LINSTOR creates ZFS pools with force, overwriting whatever is there.
  isFinal: true,
  async check(found, signal) {
    const now = evaluatePool(wanted, await inspect(wanted, signal));
    const isSame = now.kind === 'free' && idsAndPathsOf(now.disks) === idsAndPathsOf(found);
    return isSame ? pass : wait('the disks have changed since they were checked');
  },
});

const idsOf = (disks: readonly DataDisk[]) =>
  disks
    .map(({ id }) => id)
    .toSorted()
    .join(', ');

const idsAndPathsOf = (disks: readonly DataDisk[]) =>
  disks
    .map(({ disk, id }) => `${id} ${disk.path}`)
    .toSorted()
    .join(', ');
