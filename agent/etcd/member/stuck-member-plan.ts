import { defineFault } from '../../../core/fault.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import { blocked, type Plan } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { askEtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { removeMember } from '../../../rack/access/remove-member.ts';
import { backUpFirst } from '../backup/back-up-first.ts';
import { dropMember } from './drop-member.ts';
import type { MemberSite } from './member-site.ts';

/** A member that starts, or learns a database of gigabytes, votes by then. */
const patience: Millis = minutes(5);

const votesAgain = defineFault<{ name: string }>('agent/member-votes-again', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `${name} votes in etcd by now`,
  state: () => 'It was not taken out.',
  remedy: () => 'Run rackwright recover again: it says what is left to do.',
});

/** A learner that sticks, or a member that does not start, is removed by its id: nobody else could join or go down meanwhile. */
export function stuckMemberPlan(
  { id, name }: { readonly id: bigint; readonly name: string },
  { controlPlanes, talos, backup, clock }: MemberSite,
): Plan {
  let since: Millis | undefined;
  return inSequence([
    backUpFirst({ ...backup, after: [] }),
    dropMember({
      ...{ id, name },
      ask: (signal) => askEtcdCluster(controlPlanes, talos, signal),
      unless({ isHealthy, isLearner }) {
        if (isHealthy && !isLearner) throw votesAgain({ name });
        since ??= clock.monotonic();
        return clock.monotonic() - since < patience ? blocked('has no vote; it is given five minutes') : undefined;
      },
      drop: (signal) => removeMember(id, { by: controlPlanes.filter((one) => one.name !== name), talos, signal }),
    }),
  ]);
}
