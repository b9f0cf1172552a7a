import { faultFrom } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { plural } from '../../core/values/plural.ts';
import type { TalosClient } from '../../talos/index.ts';

/** The state of etcd, combined from the reports of its members. */
export interface EtcdCluster {
  readonly members: readonly EtcdClusterMember[];
  /** Problem descriptions; empty if etcd is healthy. */
  readonly problems: readonly string[];
  /** The problems that make membership uncertain. No member may be removed while there are any. */
  readonly doubts: readonly string[];
  /** A member reports that there is no leader: quorum is lost and nothing can be changed. */
  readonly isLeaderless?: boolean;
}

export interface EtcdClusterMember {
  readonly id: bigint;
  /** Its name in the rack file if it can be matched, otherwise its etcd name. */
  readonly hostname: string;
  readonly isLearner: boolean;
  /** The member with this id responds, has a leader and reports no error. */
  readonly isHealthy: boolean;
  /** The machine itself confirmed that it is this member. */
  readonly isResponding: boolean;
}

export type UseEtcdClient = <T>(entry: MachineSpec, use: (client: EtcdClient) => Promise<T>) => Promise<T>;
type EtcdClient = Pick<TalosClient, 'etcdMembers' | 'etcdStatus' | 'etcdAlarms'>;

/**
 * Queries each control plane directly for the etcd state and checks that they agree. Health is matched by member id,
 * because a dead and a live member can share a name. `known` lists all control planes in the rack file; those that
 * appear as members are queried too.
 */
export async function queryEtcdCluster(
  controlPlanes: readonly MachineSpec[],
  talos: UseEtcdClient,
  signal: AbortSignal,
  known: readonly MachineSpec[] = controlPlanes,
): Promise<EtcdCluster> {
  const views = await queryMembers(controlPlanes, talos, signal);
  const listed = views.flatMap(({ members = [] }) => members);
  const queried = new Set(controlPlanes.map(({ name }) => name));
  const others = known.filter(
    (entry) => !queried.has(entry.name) && listed.some((member) => matchesMachine(member, entry)),
  );
  return describe([...views, ...(await queryMembers(others, talos, signal))], known);
}

/** Like `queryEtcdCluster`, but skips a machine known to be down. It counts as unhealthy without adding a problem. */
export async function queryEtcdClusterWithout(
  name: string,
  controlPlanes: readonly MachineSpec[],
  talos: UseEtcdClient,
  signal: AbortSignal,
): Promise<EtcdCluster> {
  const others = controlPlanes.filter((entry) => entry.name !== name);
  return describe(await queryMembers(others, talos, signal), controlPlanes);
}

type Member = Awaited<ReturnType<EtcdClient['etcdMembers']>>[number];
interface View {
  readonly entry: MachineSpec;
  readonly members: readonly Member[] | undefined;
  readonly id?: bigint;
  readonly problems: readonly string[];
  readonly isLeaderless?: boolean;
}

const queryMembers = (entries: readonly MachineSpec[], talos: UseEtcdClient, signal: AbortSignal): Promise<View[]> =>
  Promise.all(
    entries.map((entry) =>
      talos(entry, async (client): Promise<View> => {
        const members = await client.etcdMembers({ signal, local: true });
        // Without quorum a member still returns the member list, but calls that need its peers fail.
        const [status, alarms] = await Promise.all([
          client.etcdStatus({ signal }).catch(faultFrom),
          client.etcdAlarms({ signal }).catch(faultFrom),
        ]);
        const problems = [
          ...('message' in status ? [`does not report its status: ${status.message}`] : problemsOf(status)),
          ...('message' in alarms
            ? [`fails requests that need quorum: ${alarms.message}`]
            : alarms.filter(({ alarm }) => alarm !== 'NONE').map(({ alarm }) => `has an active ${alarm} alarm`)),
        ].map((problem) => `etcd on ${entry.name} ${problem}`);
        return { entry, members, problems, ...('message' in status ? {} : { id: status.memberId }) };
      }).catch((thrown: unknown) => {
        const { message } = faultFrom(thrown);
        // Without a leader, a member does not even return its local member list.
        const isLeaderless = /etcdserver: no leader/.test(message);
        const problem = isLeaderless ? `etcd on ${entry.name} has no leader: quorum is lost` : message;
        return { entry, members: undefined, problems: [problem], isLeaderless };
      }),
    ),
  );

/** Label for an unstarted member whose address matches no machine. */
const unnamedMember = 'an unnamed member';

const problemsOf = ({ leader, errors }: Awaited<ReturnType<EtcdClient['etcdStatus']>>): readonly string[] => [
  ...(leader === undefined ? ['has no leader'] : []),
  ...errors.map((error) => `reports ${error}`),
];

function describe(views: readonly View[], known: readonly MachineSpec[]): EtcdCluster {
  const [first, ...others] = views.flatMap(({ members }) => (members === undefined ? [] : [members]));
  if (first === undefined) {
    const problems = views.flatMap(({ problems: some }) => some);
    return { members: [], problems, doubts: problems, isLeaderless: views.some((view) => view.isLeaderless === true) };
  }
  const listOf = (members: readonly Member[]) =>
    members
      .map(({ id, isLearner }) => `${id} ${isLearner}`)
      .toSorted()
      .join();
  const viewOf = (member: Member) => views.find(({ id }) => id === member.id);
  const nameOf = (member: Member) =>
    (viewOf(member)?.entry.name ?? known.find((entry) => matchesMachine(member, entry))?.name ?? member.hostname) ||
    unnamedMember;
  const isMember = ({ id, entry }: View) =>
    first.some((one) => (id === undefined ? matchesMachine(one, entry) : one.id === id));
  const doubts = [
    ...(others.every((one) => listOf(one) === listOf(first)) ? [] : ['etcd members disagree on the member list']),
    ...first.flatMap((member) => {
      const { hostname } = member;
      const confirmedName = viewOf(member)?.entry.name;
      if (confirmedName !== undefined && hostname !== '' && hostname !== confirmedName) {
        return [`${confirmedName} is named ${hostname} in etcd, which is not a control plane in the rack file`];
      }
      if (confirmedName !== undefined || known.some((entry) => matchesMachine(member, entry))) return [];
      return [`${hostname || unnamedMember} is not a control plane in the rack file`];
    }),
  ];
  const isDuplicate = (member: Member) =>
    viewOf(member) === undefined && views.some(({ id, entry }) => id !== undefined && matchesMachine(member, entry));
  return {
    members: first.map((member) => ({
      id: member.id,
      hostname: nameOf(member),
      isLearner: member.isLearner,
      isHealthy: viewOf(member)?.problems.length === 0,
      isResponding: viewOf(member) !== undefined,
    })),
    problems: [
      ...views.filter(isMember).flatMap(({ problems }) => problems),
      ...doubts,
      ...first.filter(({ isLearner }) => isLearner).map((member) => `${nameOf(member)} is still a learner`),
      ...first.filter(isDuplicate).map((member) => `${nameOf(member)} has two etcd members, and only one responds`),
    ],
    doubts,
  };
}

/**
 * Matches a member list entry to a machine, without the machine's confirmation. An unstarted member has no name, so it
 * is matched by peer URL.
 */
function matchesMachine({ hostname, peerUrls }: Member, { name, address }: MachineSpec): boolean {
  if (hostname !== '') return hostname === name;
  return peerUrls.some((url) => URL.parse(url)?.hostname.replace(/^\[|\]$/g, '') === address);
}

/**
 * Why this member cannot be removed now; `undefined` if it can. The removal itself needs quorum among the current
 * voters, and the remaining members need quorum afterwards.
 */
export function removalBlocker({ members, doubts }: EtcdCluster, id: bigint): string | undefined {
  const [doubt] = doubts;
  if (doubt !== undefined) return doubt;
  const voters = members.filter(({ isLearner }) => !isLearner);
  const healthy = voters.filter(({ isHealthy }) => isHealthy);
  const remaining = voters.filter((member) => member.id !== id);
  const able = remaining.filter(({ isHealthy }) => isHealthy);
  const learner = members.find((member) => member.isLearner && member.id !== id);
  if (learner !== undefined) return `${learner.hostname} is still joining`;
  if (remaining.length === 0) return 'it is the last member of etcd';
  if (healthy.length < quorumOf(voters.length)) {
    return `only ${healthy.length} of ${voters.length} members are healthy, and quorum is ${quorumOf(voters.length)}`;
  }
  if (able.length < quorumOf(remaining.length)) {
    return `of ${plural(remaining.length, 'remaining member')}, only ${able.length} would be healthy`;
  }
  return undefined;
}

/**
 * Why the member of an unreachable machine cannot be removed now. In addition to `removalBlocker`, every other
 * machine's member must be healthy, since otherwise more than one machine is failing.
 */
export function deadMemberRemovalBlocker(cluster: EtcdCluster, id: bigint): string | undefined {
  const reason = removalBlocker(cluster, id);
  if (reason !== undefined) return reason;
  const { members } = cluster;
  const name = members.find((member) => member.id === id)?.hostname;
  const unhealthy = members
    .filter(({ hostname, isHealthy }) => !isHealthy && hostname !== name)
    .map(({ hostname }) => hostname);
  return unhealthy.length === 0
    ? undefined
    : `${unhealthy.join(', ')} ${unhealthy.length === 1 ? 'is' : 'are'} also unhealthy`;
}

const quorumOf = (count: number) => Math.floor(count / 2) + 1;
