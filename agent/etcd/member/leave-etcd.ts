import { defineFault } from '../../../core/fault.ts';
import { blocked, defineStep, done, type Step, type StepHistory, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { type EtcdCluster, removalBlocker } from '../../../rack/access/etcd-cluster.ts';
import type { EtcdMembership } from '../../../rack/access/etcd-state.ts';

export const quorumAtRisk = defineFault<{ name: string; reason: string }>('installer/quorum-in-danger', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reason }) => `Cannot remove ${name} from etcd now: ${reason}`,
  state: ({ name }) => `${name} is still a member, and its disk was not touched.`,
  remedy: () => 'Fix the problem above, then run the same command again.',
});

const etcdUnreachable = defineFault<{ problems: readonly string[] }>('installer/etcd-silent', {
  kind: 'environment',
  title: ({ problems }) => `Cannot list etcd members: ${problems.join('; ')}`,
  state: () => 'Nothing was changed.',
  remedy: () => 'Wait for the control planes, then run the same command again.',
});

export const leaveEtcdStepId = (name: string): string => `leave-etcd/${name}`;

type Member = EtcdCluster['members'][number];

export interface LeaveEtcd {
  readonly entry: MachineSpec;
  readonly after: readonly string[];
  /** Queries the machine's own etcd. */
  readonly own: (signal: AbortSignal) => Promise<EtcdMembership>;
  /** Queries the other control planes. */
  readonly queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
  /** Makes the member forfeit leadership and leave. An unreachable member is removed by ID through another one. */
  readonly leave: (member: Member, signal: AbortSignal) => Promise<void>;
}

/**
 * Step that removes a machine from etcd. The member ID comes from the machine itself, because the name or role in the
 * rack file may be wrong. Refuses if the removal could cost quorum or while membership is uncertain.
 */
export function leaveEtcd({ entry, after, own, queryEtcd, leave }: LeaveEtcd): Step {
  const { name, role } = entry;
  const findMember = async (
    remembered: bigint | undefined,
    signal: AbortSignal,
  ): Promise<Member | 'open' | undefined> => {
    const ownStatus = await own(signal);
    if (role === 'worker' && ownStatus.kind === 'none' && remembered === undefined) return undefined;
    const cluster = await queryEtcd(signal);
    const refuse = (reason: string) => quorumAtRisk({ name, reason });
    if (cluster.isLeaderless === true) throw refuse(cluster.problems.join('; '));
    if (cluster.members.length === 0) throw etcdUnreachable({ problems: cluster.problems });
    const id = ownStatus.kind === 'member' ? ownStatus.id : undefined;
    const member =
      cluster.members.find((one) => one.id === id || one.id === remembered) ??
      cluster.members.find(({ hostname, isResponding }) => hostname === name && !isResponding);
    if (member !== undefined) {
      const reason = removalBlocker(cluster, member.id);
      if (reason !== undefined) throw refuse(reason);
      return member;
    }
    if (ownStatus.kind === 'none') return undefined;
    const [doubt] = cluster.doubts;
    if (doubt !== undefined) throw refuse(doubt);
    if (remembered !== undefined) return undefined;
    if (ownStatus.kind === 'member')
      throw refuse('it runs etcd, but the other control planes do not list it as a member');
    return cluster.members.every(({ isResponding }) => isResponding) ? undefined : 'open';
  };
  const idIn = ({ uncertain, memory }: StepHistory) => {
    const known = memory?.['member'];
    return uncertain && known !== undefined ? BigInt(`0x${known}`) : undefined;
  };
  return defineStep<Member>({
    id: leaveEtcdStepId(name),
    title: role === 'worker' ? `Verify that ${name} is not an etcd member` : `Remove ${name} from etcd`,
    machine: name,
    after,
    timeout: minutes(10),
    async check(past, signal) {
      const member = await findMember(idIn(past), signal);
      if (member === undefined) return done;
      if (member === 'open') return blocked('its etcd is unreachable, so its member ID cannot be determined');
      const memory = { member: member.id.toString(16) };
      return todo('is an etcd member; quorum holds without it', { found: member, memory });
    },
    apply: leave,
  });
}
