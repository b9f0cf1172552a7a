import { responseOf } from '../status/cluster-facts.ts';
import { etcdMembership } from '../status/etcd-membership.ts';
import { manualRecovery } from './cases/manual-recovery.ts';
import type { RecoveryFacts } from './recovery-case.ts';

/**
 * Prevents "nothing to recover" while etcd has an unexpected or non-voting member that matches no recovery case. Fault
 * `agent/recovered-by-hand`.
 */
export function ensureEtcdHealthy(facts: RecoveryFacts): void {
  const removed = responseOf(facts.memory)?.removed.filter(({ isReplaced }) => !isReplaced) ?? [];
  const { members } = etcdMembership(facts);
  for (const { name, machine, voice } of members) {
    if (machine === undefined)
      throw manualRecovery({
        says: `etcd has the member ${name}, which is not a control plane in the rack file`,
        remedy:
          'Restore its rack file entry and run the same command again. Delete the entry only after removing the machine from the cluster.',
      });
    if (voice?.hasLeader !== true)
      throw manualRecovery({
        says: `${name} is not participating in etcd: it is ${responseOf(machine.talos)?.stage ?? 'unreachable'}`,
        remedy: 'Run the same command again in a few minutes.',
      });
  }
  // Checked last: suggest powering off a member only when all others vote.
  const back = members.find(({ name }) => removed.some((one) => one.name === name));
  if (back !== undefined)
    throw manualRecovery({
      says: `${back.name} was declared dead, but came back before it was removed from etcd and is voting`,
      remedy: `Run rackwright power off ${back.name}, or unplug it. Then run the same command again to resume its removal.`,
    });
}
