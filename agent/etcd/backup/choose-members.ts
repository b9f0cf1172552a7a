import { defineFault, type Fault, faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { corruptMembers } from '../../../rack/access/corrupt-members.ts';
import type { TalosClient } from '../../../talos/index.ts';

/** Asks one machine over the Talos API. */
export type AskMember = <T>(
  entry: MachineSpec,
  use: (client: Pick<TalosClient, 'etcdStatus' | 'etcdSnapshot'>) => Promise<T>,
) => Promise<T>;

export interface SnapshotSource {
  readonly entry: MachineSpec;
  /** It has a vote, knows its leader and reports no error. A member that was left alone answers, too, and may lack the last writes. */
  readonly isHealthy: boolean;
}

const isCorrupt = defineFault<{ name: string }>('agent/member-corrupt', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `etcd on ${name} has other data than the other members`,
  state: () => 'No backup was taken of them.',
  remedy: () => 'Run rackwright recover.',
});

/**
 * The control planes that can give a snapshot, the best first: the healthy ones, and of others the one that has applied most. When
 * none answers, the fault is that of the first.
 */
export async function chooseMembers(
  controlPlanes: readonly MachineSpec[],
  ask: AskMember,
  signal: AbortSignal,
): Promise<readonly SnapshotSource[]> {
  const faults: Fault[] = [];
  const views = await Promise.all(
    controlPlanes.map(async (entry) => {
      try {
        const status = await ask(entry, (client) => client.etcdStatus({ signal }));
        const isHealthy = status.leader !== undefined && status.errors.length === 0 && !status.isLearner;
        if (corruptMembers(status.errors).includes(status.memberId)) throw isCorrupt({ name: entry.name });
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
