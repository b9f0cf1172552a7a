import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { NodeAgent } from '../node-agent/node-agent.ts';
import { disksHoldMore, disksInUse, disksNotEmptied } from './disk-faults.ts';
import type { MachineLook } from './look-at-disks.ts';
import { diskNameOf, type HeldDataDisk, readHeldDisks } from './read-held-disks.ts';

export interface WipeDisks {
  readonly entry: MachineSpec;
  /** The disks and contents that the operator agreed to destroy. */
  readonly approved: readonly HeldDataDisk[];
  /** Reads the current state from Talos, Kubernetes and LINSTOR. */
  readonly look: (entry: MachineSpec, signal: AbortSignal) => Promise<MachineLook>;
  readonly agent: Pick<NodeAgent, 'look' | 'empty'>;
}

/** Wipes the data disks of a machine, after removing leftover volume groups and arrays. */
export const wipeDisks = ({ entry, approved, look, agent }: WipeDisks): Step =>
  defineStep<readonly HeldDataDisk[]>({
    id: `wipe-disks/${entry.name}`,
    title: `Wipe the data disks of ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout: minutes(60),
    turn: { of: 'wipe-disks', limit: 10 },
    async check(_past, signal) {
      const { name } = entry;
      const now = await readHeldDisks(entry, await look(entry, signal), agent, signal);
      if (now.kind === 'unclear') return blocked(now.reason);
      if (now.kind === 'pooled')
        throw disksInUse({ name, reasons: [`they may belong to pool ${now.pools.join(', ')}`] });
      if (now.kind === 'refused') throw disksInUse({ name, reasons: now.reasons });
      if (now.disks.length === 0) return done;
      const shown = marksOf(approved);
      const surprises = now.disks.filter(({ held }) => held.marks.some((mark) => !shown.includes(mark)));
      if (surprises.length > 0)
        throw disksHoldMore({
          name,
          reasons: surprises.map(({ id, held }) => `${held.path} (${id}): ${held.holds.join(', ')}`),
        });
      return todo(`${now.disks.map(({ held }) => held.path).join(', ')} to be wiped`, {
        found: now.disks,
        memory: { disks: now.disks.map(({ id, held }) => `${id}: ${held.holds.join(', ')}`).join('; ') },
      });
    },
    gates: [noPool(entry, look)],
    async apply(disks, signal) {
      const names = disks.map(({ id }) => diskNameOf(id));
      const { obstacles } = await agent.empty(entry.name, names, marksOf(approved), signal);
      if (obstacles.length > 0) throw disksNotEmptied({ name: entry.name, reasons: obstacles });
    },
  });

const marksOf = (disks: readonly HeldDataDisk[]) => disks.flatMap(({ held }) => held.marks);

/** Guards against wiping a LINSTOR pool: without volumes it looks like an unused leftover volume group. */
const noPool = (entry: MachineSpec, look: WipeDisks['look']): Gate<readonly HeldDataDisk[]> => ({
  id: 'no-pool',
  title: 'LINSTOR has no pool on these disks',
  isFinal: true,
  async check(found, signal) {
    const groups = found.flatMap(({ held }) => held.groups);
    const { linstor } = await look(entry, signal);
    return linstor?.pools.some(
      ({ node, group }) => node === entry.name && (group === undefined || groups.includes(group)),
    )
      ? wait('LINSTOR now has a pool on these disks')
      : pass;
  },
});
