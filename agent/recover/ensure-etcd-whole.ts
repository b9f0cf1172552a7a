import { told } from '../status/cluster-facts.ts';
import { etcdMembership } from '../status/etcd-membership.ts';
import { byHand } from './cases/by-hand.ts';
import type { RecoveryFacts } from './recovery-case.ts';

/** Nobody is told that all is well while etcd has a member that fits no case and should not be there. Fault `agent/recovered-by-hand`. */
export function ensureEtcdWhole(facts: RecoveryFacts): void {
  const removed = told(facts.memory)?.removed.filter(({ isReplaced }) => !isReplaced) ?? [];
  const { members } = etcdMembership(facts);
  for (const { name, machine, voice } of members) {
    if (machine === undefined)
      throw byHand({
        says: `etcd counts on ${name}, which is no control plane of the rack file`,
        remedy:
          'Put its entry back as it was, and run the same command again. It may leave the file once it is out of the cluster.',
      });
    if (voice?.hasLeader !== true)
      throw byHand({
        says: `${name} takes no part in etcd: it is ${told(machine.talos)?.stage ?? 'silent'}`,
        remedy: 'Run the same command again in some minutes.',
      });
  }
  // Only now, with all others voting, may one be switched off.
  const back = members.find(({ name }) => removed.some((one) => one.name === name));
  if (back !== undefined)
    throw byHand({
      says: `${back.name} was called dead, came back before etcd had let it go, and votes`,
      remedy: `Run rackwright power off ${back.name}, or pull its plug, and the same command again: its removal goes on.`,
    });
}
