import { runReboot } from '../../../power/reboot/run-reboot.ts';
import { told } from '../../../status/cluster-facts.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase } from '../../recovery-case.ts';
import { ailment } from '../ailment.ts';

/** A control plane runs, and is no member of etcd. It joins by itself with the next boot, so it is not simply gone. */
export const etcdLeft: RecoveryCase = ailment({
  kind: 'etcd-left',
  seenBy({ name, role, talos }, { machines, memory, installing = [] }) {
    const { members, hasLeader } = etcdMembership({ machines });
    // One that was given up is not installed, and is never let in again by this.
    const isOurs = told(memory)?.installed.has(name) === true && !installing.includes(name);
    const isUp = ['running', 'booting'].includes(told(talos)?.stage ?? '');
    return hasLeader &&
      role === 'controlplane' &&
      isOurs &&
      isUp &&
      !members.some(({ machine }) => machine?.name === name)
      ? `etcd has the members ${members.map((one) => one.name).join(', ')}`
      : undefined;
  },
  says: 'runs as a control plane, and is no member of etcd (if it is to stay out: rackwright node remove)',
  recover: (rack, { machine = '' }, wish) => runReboot(rack, machine, wish),
});

export const rebootUnfinished: RecoveryCase = ailment({
  kind: 'reboot-unfinished',
  seenBy: ({ name }, { rebooting = [] }) => (rebooting.includes(name) ? 'so the journal says' : undefined),
  says: 'was told to boot, and was not given back to the cluster yet',
  recover: etcdLeft.recover,
});
