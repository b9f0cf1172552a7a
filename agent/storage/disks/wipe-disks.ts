import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { NodeAgentClient } from '../node-agent/node-agent-client.ts';
import { disksInUse, disksNotWiped, unapprovedDiskContents } from './disk-faults.ts';
import type { MachineDiskObservation } from './inspect-disks.ts';
import { diskNameOf, type NonEmptyDataDisk, readDiskContents } from './read-disk-contents.ts';

export interface WipeDisksOptions {
  readonly entry: MachineSpec;
  /** The disks and contents that the operator agreed to destroy. */
  readonly approved: readonly NonEmptyDataDisk[];
  /** Reads the current state from Talos, Kubernetes and LINSTOR. */
  readonly inspect: (entry: MachineSpec, signal: AbortSignal) => Promise<MachineDiskObservation>;
  readonly agent: Pick<NodeAgentClient, 'inspect' | 'empty'>;
}

/** Wipes the data disks of a machine, after removing leftover volume groups and arrays. */
export const wipeDisks = ({ entry, approved, inspect, agent }: WipeDisksOptions): Step =>
  defineStep<readonly NonEmptyDataDisk[]>({
    id: `wipe-disks/${entry.name}`,
    title: `Wipe the data disks of ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout: minutes(60),
    turn: { of: 'wipe-disks', limit: 10 },
    async check(_past, signal) {
      const { name } = entry;
      const now = await readDiskContents(entry, await inspect(entry, signal), agent, signal);
      if (now.kind === 'unclear') return blocked(now.reason);
      if (now.kind === 'pooled')
        throw disksInUse({ name, reasons: [`they may belong to pool ${now.pools.join(', ')}`] });
      if (now.kind === 'refused') throw disksInUse({ name, reasons: now.reasons });
      if (now.disks.length === 0) return done;
      const approvedMarks = marksOf(approved);
      const unapproved = now.disks.filter(({ held }) => held.marks.some((mark) => !approvedMarks.includes(mark)));
      if (unapproved.length > 0)
        throw unapprovedDiskContents({
          name,
          reasons: unapproved.map(({ id, held }) => `${held.path} (${id}): ${held.holds.join(', ')}`),
        });
      return todo(`${now.disks.map(({ held }) => held.path).join(', ')} to be wiped`, {
        found: now.disks,
        memory: { disks: now.disks.map(({ id, held }) => `${id}: ${held.holds.join(', ')}`).join('; ') },
      });
    },
    gates: [noPoolGate(entry, inspect)],
    async apply(disks, signal) {
      const names = disks.map(({ id }) => diskNameOf(id));
      const { obstacles } = await agent.empty(entry.name, names, marksOf(approved), signal);
      if (obstacles.length > 0) throw disksNotWiped({ name: entry.name, reasons: obstacles });
    },
  });

const marksOf = (disks: readonly NonEmptyDataDisk[]) => disks.flatMap(({ held }) => held.marks);

/** Guards against wiping a LINSTOR pool: without volumes it looks like an unused leftover volume group. */
const noPoolGate = (entry: MachineSpec, inspect: WipeDisksOptions['inspect']): Gate<readonly NonEmptyDataDisk[]> => ({
  id: 'no-pool',
  title: 'LINSTOR has no pool on these disks',
  isFinal: true,
  async check(found, signal) {
    const groups = found.flatMap(({ held }) => held.groups);
    const { linstor } = await inspect(entry, signal);
    return linstor?.pools.some(
      ({ node, group }) => node === entry.name && (group === undefined || groups.includes(group)),
    )
      ? wait('LINSTOR now has a pool on these disks')
      : pass;
  },
});
