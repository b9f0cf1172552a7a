import { corruptMembers } from '../../../../rack/access/corrupt-members.ts';
import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeDefragment } from '../../../etcd/defrag/propose-defragment.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase } from '../../recovery-case.ts';

/** etcd has reached its quota, and rejects writes until space is freed and the alarm is disarmed. */
export const etcdFull: RecoveryCase = {
  kind: 'etcd-full',
  find(facts) {
    const { members, hasLeader } = etcdMembership(facts);
    const full = members.flatMap(({ name, voice }) =>
      (voice?.errors ?? [])
        .filter((error) => error.includes('NOSPACE'))
        .map((error) => `etcd on ${name}: ${error.trim()}`),
    );
    // Talos disarms all alarms at once, and a CORRUPT alarm must stay active.
    const isCorrupt = corruptMembers(members.flatMap(({ voice }) => voice?.errors ?? [])).length > 0;
    if (!hasLeader || isCorrupt || full.length === 0) return undefined;
    return {
      says: 'etcd is full (NOSPACE): workloads keep running, but nothing in the cluster can change',
      evidence: full,
    };
  },
  recover: async (rack, _finding, policy) => runProposal(rack, await proposeDefragment(rack, policy)),
};
