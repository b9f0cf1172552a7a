import { defineFault } from '../../../core/fault.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import { blocked, type Plan } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { queryEtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { removeMember } from '../../../rack/access/remove-member.ts';
import { backupStep } from '../backup/backup-step.ts';
import type { MemberDeps } from './member-deps.ts';
import { removeMemberStep } from './remove-member-step.ts';

/** Long enough for a member to start, or for a learner to sync a database of several gigabytes. */
const promotionTimeout: Millis = minutes(5);

const votesAgain = defineFault<{ name: string }>('agent/member-votes-again', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `${name} is now a voting etcd member`,
  state: () => 'It was not removed.',
  remedy: () => 'Run rackwright recover again to see what is left to do.',
});

/**
 * Plan that removes, by ID, a stuck learner or a member that does not start. While it is listed, no other control plane
 * can join or go down.
 */
export function stuckMemberPlan(
  { id, name }: { readonly id: bigint; readonly name: string },
  { controlPlanes, talos, backup, clock }: MemberDeps,
): Plan {
  let since: Millis | undefined;
  return inSequence([
    backupStep({ ...backup, after: [] }),
    removeMemberStep({
      ...{ id, name },
      queryEtcd: (signal) => queryEtcdCluster(controlPlanes, talos, signal),
      unless({ isHealthy, isLearner }) {
        if (isHealthy && !isLearner) throw votesAgain({ name });
        since ??= clock.monotonic();
        return clock.monotonic() - since < scaleTimeout(promotionTimeout)
          ? blocked('is not voting; waiting up to 5 minutes')
          : undefined;
      },
      drop: (signal) => removeMember(id, { by: controlPlanes.filter((one) => one.name !== name), talos, signal }),
    }),
  ]);
}
