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
  /** What the operator was shown, and agreed to lose. */
  readonly approved: readonly HeldDataDisk[];
  /** Reads machine, node and LINSTOR now. */
  readonly look: (entry: MachineSpec, signal: AbortSignal) => Promise<MachineLook>;
  readonly agent: Pick<NodeAgent, 'look' | 'empty'>;
}

/** The disks for data of a machine hold nothing any more. Old volume groups and arrays are taken apart before. */
export const wipeDisks = ({ entry, approved, look, agent }: WipeDisks): Step =>
  defineStep<readonly HeldDataDisk[]>({
    id: `wipe-disks/${entry.name}`,
    title: `The disks for data of ${entry.name} are empty`,
    machine: entry.name,
    after: [],
    timeout: minutes(60),
    turn: { of: 'wipe-disks', limit: 10 },
    async check(_past, signal) {
      const { name } = entry;
      const now = await readHeldDisks(entry, await look(entry, signal), agent, signal);
      if (now.kind === 'unclear') return blocked(now.reason);
      if (now.kind === 'pooled')
        throw disksInUse({ name, reasons: [`they may be those of the pool ${now.pools.join(', ')}`] });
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

/** A pool without volumes looks like an old volume group that nobody uses. */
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
      ? wait('LINSTOR has a pool there now')
      : pass;
  },
});
