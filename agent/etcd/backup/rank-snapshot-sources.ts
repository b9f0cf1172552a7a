import { defineFault, type Fault, faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { corruptMembers } from '../../../rack/access/corrupt-members.ts';
import type { TalosClient } from '../../../talos/index.ts';

/** Calls the Talos API of one machine. */
export type CallMember = <T>(
  entry: MachineSpec,
  use: (client: Pick<TalosClient, 'etcdStatus' | 'etcdSnapshot'>) => Promise<T>,
) => Promise<T>;

export interface SnapshotSource {
  readonly entry: MachineSpec;
  /**
   * The member votes, has a leader and reports no errors. An isolated member also responds, but may lack the latest
   * writes.
   */
  readonly isHealthy: boolean;
}

const memberCorrupt = defineFault<{ name: string }>('agent/member-corrupt', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `The etcd member on ${name} is corrupt: its data differs from the other members`,
  state: () => 'No backup was taken from it.',
  remedy: () => 'Run rackwright recover.',
});

/**
 * Ranks the control planes that can provide a snapshot: healthy members first, then voters before learners, then by
 * applied Raft index. If none responds, the first fault is thrown.
 */
export async function rankSnapshotSources(
  controlPlanes: readonly MachineSpec[],
  callMember: CallMember,
  signal: AbortSignal,
): Promise<readonly SnapshotSource[]> {
  const faults: Fault[] = [];
  const views = await Promise.all(
    controlPlanes.map(async (entry) => {
      try {
        const status = await callMember(entry, (client) => client.etcdStatus({ signal }));
        const isHealthy = status.leader !== undefined && status.errors.length === 0 && !status.isLearner;
        if (corruptMembers(status.errors).includes(status.memberId)) throw memberCorrupt({ name: entry.name });
        return [{ entry, isHealthy, isLearner: status.isLearner, applied: status.raftAppliedIndex }];
      } catch (thrown) {
        faults.push(faultFrom(thrown));
        return [];
      }
    }),
  );
  const answered = views.flat();
  if (answered.length === 0 && faults[0] !== undefined) throw faults[0];
  return answered
    .toSorted(
      (one, other) =>
        Number(other.isHealthy) - Number(one.isHealthy) ||
        Number(one.isLearner) - Number(other.isLearner) ||
        Number(other.applied - one.applied),
    )
    .map(({ entry, isHealthy }) => ({ entry, isHealthy }));
}
