import { runReboot } from '../../../power/reboot/run-reboot.ts';
import { responseOf } from '../../../status/cluster-facts.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase } from '../../recovery-case.ts';
import { perMachineCase } from '../per-machine-case.ts';

/**
 * A running control plane is not an etcd member. It rejoins automatically on its next boot, so it cannot be treated as
 * removed.
 */
export const etcdLeft: RecoveryCase = perMachineCase({
  kind: 'etcd-left',
  seenBy({ name, role, talos }, { machines, memory, installing = [] }) {
    const { members, hasLeader } = etcdMembership({ machines });
    // A removed machine does not count as installed, so this case never lets it rejoin.
    const isOurs = responseOf(memory)?.installed.has(name) === true && !installing.includes(name);
    const isUp = ['running', 'booting'].includes(responseOf(talos)?.stage ?? '');
    return hasLeader &&
      role === 'controlplane' &&
      isOurs &&
      isUp &&
      !members.some(({ machine }) => machine?.name === name)
      ? `etcd members: ${members.map((one) => one.name).join(', ')}`
      : undefined;
  },
  says: 'is a running control plane, but not an etcd member (to keep it out: rackwright node remove)',
  recover: (rack, { machine = '' }, policy) => runReboot(rack, machine, policy),
});

export const rebootUnfinished: RecoveryCase = perMachineCase({
  kind: 'reboot-unfinished',
  seenBy: ({ name }, { rebooting = [] }) => (rebooting.includes(name) ? 'recorded in the journal' : undefined),
  says: 'has an unfinished reboot and has not been returned to service',
  recover: etcdLeft.recover,
});
