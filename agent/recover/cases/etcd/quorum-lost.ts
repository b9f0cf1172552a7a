import { isSilent, told } from '../../../status/cluster-facts.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase } from '../../recovery-case.ts';
import { runRestore } from '../../restore/run-restore.ts';

/** No majority of etcd is left, and none comes back by itself: etcd begins anew from what is known of it. */
export const quorumLost: RecoveryCase = {
  kind: 'quorum-lost',
  find(facts) {
    const { members, majority, hasLeader } = etcdMembership(facts);
    const controlPlanes = facts.machines.filter(({ role }) => role === 'controlplane');
    const answering = members.filter(({ voice }) => voice !== undefined);
    if (hasLeader || answering.length >= majority || facts.restore === 'told') return undefined;
    return {
      says: `etcd has lost its majority: ${answering.length} of ${members.length} members answer, ${majority} have to. The cluster stands still; what runs goes on`,
      evidence: controlPlanes.map(({ name, address, talos, etcd }) => {
        const own = told(etcd);
        if (own !== undefined) return `${name}: its etcd answers, and knows no leader`;
        if (!isSilent(talos)) return `${name}: its Talos answers, its etcd does not`;
        const isOn = (facts.switches?.get(name) ?? 'off') !== 'off';
        return `${name}: ${address}: ${talos.silence}${isOn ? '; its switch says on, so it may be well behind a broken network' : ''}`;
      }),
    };
  },
  recover: (rack, _finding, wish) => runRestore(rack, wish, 'anew'),
};

/** A restore was broken off after it had told a machine to begin: etcd may look well by now. */
export const restoreUnfinished: RecoveryCase = {
  kind: 'restore-unfinished',
  find: ({ restore }) =>
    restore && {
      says: 'A restore of etcd is not finished',
      evidence: [
        `the journal: ${restore === 'told' ? 'etcd was told to begin with the backup' : 'Flux and LINSTOR were not released'}`,
      ],
    },
  recover: (rack, _finding, wish) => runRestore(rack, wish, 'go-on'),
};
