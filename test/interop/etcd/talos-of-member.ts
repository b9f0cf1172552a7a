import type { TalosClient } from '../../../talos/index.ts';
import { type RealMember, stopEtcd } from './real-etcd.ts';

/** Runs etcdctl with JSON output. 64-bit IDs are quoted first, because JSON numbers would lose precision. */
const etcdctlJson = async ({ etcdctl }: RealMember, ...words: readonly string[]): Promise<unknown> =>
  JSON.parse((await etcdctl(...words, '-w', 'json')).replaceAll(/":(\d{16,})/g, '":"$1"'));

interface Listed {
  readonly members: readonly {
    readonly ID: string;
    readonly name?: string;
    readonly peerURLs: readonly string[];
    readonly isLearner?: boolean;
  }[];
}
interface EndpointStatus {
  readonly Status: {
    readonly header: { readonly member_id: string };
    readonly leader?: string;
    readonly errors?: readonly string[];
  };
}
export const statusOfMember = async (member: RealMember) => {
  const [told] = (await etcdctlJson(member, 'endpoint', 'status')) as EndpointStatus[];
  if (told === undefined) throw new Error('etcd returned no status');
  const { header, leader, errors = [] } = told.Status;
  return { memberId: BigInt(header.member_id), leader: leader === undefined ? undefined : BigInt(leader), errors };
};

/** The Talos etcd calls for one member, implemented with etcdctl. */
export const talosOfMember = (member: RealMember, members: readonly RealMember[]) =>
  ({
    etcdMembers: async () =>
      ((await etcdctlJson(member, 'member', 'list')) as Listed).members.map((one) => ({
        ...{ id: BigInt(one.ID), hostname: one.name ?? '', peerUrls: one.peerURLs },
        isLearner: one.isLearner ?? false,
      })),
    etcdStatus: () => statusOfMember(member),
    etcdAlarms: async () =>
      [...(await member.etcdctl('alarm', 'list')).matchAll(/^memberID:(\d+) alarm:(\w+)/gm)].map(([, id, alarm]) => ({
        ...{ memberId: BigInt(id ?? 0), alarm },
      })),
    etcdDisarmAlarms: () => member.etcdctl('alarm', 'disarm'),
    etcdRemoveMember: (id: bigint) => member.etcdctl('member', 'remove', id.toString(16)),
    async etcdLeave() {
      const { memberId } = await statusOfMember(member);
      await members.find((one) => one !== member)?.etcdctl('member', 'remove', memberId.toString(16));
      await stopEtcd([member]);
    },
    // Like Talos, transfers leadership to any other voting member.
    async etcdForfeitLeadership() {
      const { memberId, leader } = await statusOfMember(member);
      if (memberId !== leader) return;
      for (const other of members) {
        if (other === member) continue;
        await member.etcdctl('move-leader', (await statusOfMember(other)).memberId.toString(16));
        return;
      }
    },
  }) as unknown as TalosClient;
