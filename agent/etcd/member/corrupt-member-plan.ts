import { inSequence } from '../../../core/plan/in-sequence.ts';
import { blocked, done, type Plan, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { corruptMembers } from '../../../rack/access/corrupt-members.ts';
import { queryEtcdCluster, type UseEtcdClient } from '../../../rack/access/etcd-cluster.ts';
import { queryAny } from '../../../rack/access/query-any.ts';
import { removeMember } from '../../../rack/access/remove-member.ts';
import { forfeitEtcdLeadership } from '../../disruption/forfeit-leadership.ts';
import { backupStep } from '../backup/backup-step.ts';
import type { MemberDeps } from './member-deps.ts';
import { removeMemberStep } from './remove-member-step.ts';

/**
 * Plan that removes the member named by the CORRUPT alarm, which deletes only its etcd data, and then disarms the
 * alarm. `entry` is absent if the member is unreachable or has already left.
 */
export function corruptMemberPlan(
  { id, name, entry }: { readonly id: bigint; readonly name: string; readonly entry: MachineSpec | undefined },
  { controlPlanes, talos, backup }: MemberDeps,
): Plan {
  const others = controlPlanes.filter((one) => one.name !== name);
  return inSequence([
    backupStep({ ...backup, after: [] }),
    removeMemberStep({
      ...{ id, name },
      queryEtcd: (signal) => queryEtcdCluster(controlPlanes, ignoringCorruptAlarm(id, talos), signal),
      drop: (signal) =>
        entry === undefined
          ? removeMember(id, { by: others, talos, signal })
          : talos(entry, async (client) => {
              await forfeitEtcdLeadership(client, signal);
              await client.etcdLeave({ signal });
            }),
    }),
    disarm(others, talos),
  ]);
}

const disarm = (others: readonly MachineSpec[], talos: MemberDeps['talos']): Step => ({
  id: 'disarm-corrupt',
  title: 'Disarm the etcd CORRUPT alarm',
  after: [],
  timeout: minutes(5),
  async check(_past, signal) {
    const [alarms, members] = await queryAny(others, (one) =>
      talos(one, (client) => Promise.all([client.etcdAlarms({ signal }), client.etcdMembers({ signal, local: true })])),
    );
    const named = alarms.filter(({ alarm }) => alarm === 'CORRUPT').map(({ memberId }) => memberId);
    if (named.length === 0) return done;
    // Talos disarms all alarms at once, so no remaining member may be named by one.
    const isAmong = named.includes(0n) || members.some(({ id }) => named.includes(id));
    return isAmong ? blocked('etcd still has a member that it reports as corrupt') : todo('CORRUPT alarm is active');
  },
  async apply(_found, signal) {
    await queryAny(others, (one) => talos(one, (client) => client.etcdDisarmAlarms({ signal })));
  },
});

/**
 * Hides the CORRUPT alarm of member `id`. Every member reports that alarm, but it does not make the others unhealthy.
 */
const ignoringCorruptAlarm =
  (id: bigint, talos: UseEtcdClient): UseEtcdClient =>
  (entry, use) =>
    talos(entry, (client) =>
      use({
        etcdMembers: (options) => client.etcdMembers(options),
        etcdAlarms: async (options) =>
          (await client.etcdAlarms(options)).filter(({ memberId, alarm }) => memberId !== id || alarm !== 'CORRUPT'),
        async etcdStatus(options) {
          const status = await client.etcdStatus(options);
          if (status.memberId === id) return status;
          return { ...status, errors: status.errors.filter((error) => !corruptMembers([error]).includes(id)) };
        },
      }),
    );
