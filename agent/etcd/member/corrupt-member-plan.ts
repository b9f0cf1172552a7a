import { inSequence } from '../../../core/plan/in-sequence.ts';
import { blocked, done, type Plan, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { askAny } from '../../../rack/access/ask-any.ts';
import { corruptMembers } from '../../../rack/access/corrupt-members.ts';
import { type AskTalos, askEtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { removeMember } from '../../../rack/access/remove-member.ts';
import { handOver } from '../../disruption/forfeit-leadership.ts';
import { backUpFirst } from '../backup/back-up-first.ts';
import { dropMember } from './drop-member.ts';
import type { MemberSite } from './member-site.ts';

/**
 * The member that etcd calls corrupt leaves, which deletes its data and nothing else; only then the alarm is taken back. `entry`: absent
 * where it does not answer, or has left already.
 */
export function corruptMemberPlan(
  { id, name, entry }: { readonly id: bigint; readonly name: string; readonly entry: MachineSpec | undefined },
  { controlPlanes, talos, backup }: MemberSite,
): Plan {
  const others = controlPlanes.filter((one) => one.name !== name);
  return inSequence([
    backUpFirst({ ...backup, after: [] }),
    dropMember({
      ...{ id, name },
      ask: (signal) => askEtcdCluster(controlPlanes, overlooking(id, talos), signal),
      drop: (signal) =>
        entry === undefined
          ? removeMember(id, { by: others, talos, signal })
          : talos(entry, async (client) => {
              await handOver(client, signal);
              await client.etcdLeave({ signal });
            }),
    }),
    disarm(others, talos),
  ]);
}

const disarm = (others: readonly MachineSpec[], talos: MemberSite['talos']): Step => ({
  id: 'disarm-corrupt',
  title: 'etcd takes writes again',
  after: [],
  timeout: minutes(5),
  async check(_past, signal) {
    const [alarms, members] = await askAny(others, (one) =>
      talos(one, (client) => Promise.all([client.etcdAlarms({ signal }), client.etcdMembers({ signal, local: true })])),
    );
    const named = alarms.filter(({ alarm }) => alarm === 'CORRUPT').map(({ memberId }) => memberId);
    if (named.length === 0) return done;
    // Talos takes back all alarms at once.
    const isAmong = named.includes(0n) || members.some(({ id }) => named.includes(id));
    return isAmong ? blocked('still has a member that it calls corrupt') : todo('raises the alarm CORRUPT');
  },
  async apply(_found, signal) {
    await askAny(others, (one) => talos(one, (client) => client.etcdDisarmAlarms({ signal })));
  },
});

/** All members tell the alarm of one, and are no less healthy for it. */
const overlooking =
  (id: bigint, talos: AskTalos): AskTalos =>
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
