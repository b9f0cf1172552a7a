import { isNoResponse, isTimeout, responseOf } from '../../../status/cluster-facts.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase } from '../../recovery-case.ts';
import { runRestore } from '../../restore/run-restore.ts';

/** etcd has lost quorum and will not regain it by itself. It is restored from the most recent data available. */
export const quorumLost: RecoveryCase = {
  kind: 'quorum-lost',
  find(facts) {
    const { members, majority, hasLeader } = etcdMembership(facts);
    const controlPlanes = facts.machines.filter(({ role }) => role === 'controlplane');
    const answering = members.filter(({ voice }) => voice !== undefined);
    if (hasLeader || answering.length >= majority || facts.restore === 'bootstrap-requested') return undefined;
    const isTimedOut = controlPlanes.some(
      ({ name, talos, etcd }) => (isTimeout(talos) || isTimeout(etcd)) && facts.switches?.get(name) !== 'off',
    );
    // The API server needs quorum to read the nodes, which outweighs missing responses.
    const isFirsthand = !isTimedOut && controlPlanes.some(({ talos }) => !isNoResponse(talos));
    if (!isFirsthand && !isNoResponse(facts.kubernetes)) return undefined;
    // Powering such a machine on might bring quorum back without a restore.
    const mayBeOff = controlPlanes.some(
      ({ name, talos }) => isNoResponse(talos) && facts.switches?.get(name) === 'unknown',
    );
    return {
      isUnproven: isTimedOut || mayBeOff,
      says: `etcd quorum lost: ${answering.length}/${members.length} members reachable, ${majority} required. Workloads keep running, but nothing in the cluster can change`,
      evidence: controlPlanes.map(({ name, address, talos, etcd }) => {
        const own = responseOf(etcd);
        if (own !== undefined) return `${name}: its etcd responds, but has no leader`;
        if (!isNoResponse(talos))
          return `${name}: Talos is reachable, but etcd ${isTimeout(etcd) ? 'timed out' : 'is not'}`;
        const power = facts.switches?.get(name) ?? 'off';
        if (power === 'unknown')
          return `${name}: ${address}: ${talos.silence}; its power control does not respond, so it may only be off`;
        const isOn = power !== 'off';
        return `${name}: ${address}: ${talos.silence}${isOn ? '; its power control reports on, so it may be healthy behind a network fault' : ''}`;
      }),
    };
  },
  recover: (rack, _finding, policy) => runRestore(rack, policy, 'start'),
};

/** A restore was interrupted after it requested the bootstrap. etcd may look healthy by now. */
export const restoreUnfinished: RecoveryCase = {
  kind: 'restore-unfinished',
  find: ({ restore }) =>
    restore && {
      says: 'An etcd restore is unfinished',
      evidence: [
        `journal: ${restore === 'bootstrap-requested' ? 'etcd bootstrap from the backup was requested' : 'Flux and LINSTOR have not been resumed'}`,
      ],
    },
  recover: (rack, _finding, policy) => runRestore(rack, policy, 'resume'),
};
