import type { Plan, Step } from '../../../core/plan/step.ts';
import { blocked, done, todo } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../../core/values/millis.ts';
import type { EtcdAlarm, EtcdStatus } from '../../../talos/index.ts';
import { type BackupStepOptions, backupStep } from '../backup/backup-step.ts';

/** The operations that defragmentation needs from one etcd member. */
export interface DefragmentMember {
  readonly name: string;
  readonly status: (signal: AbortSignal) => Promise<Pick<EtcdStatus, 'leader' | 'sizeBytes'>>;
  /** Rewrites the database file to release free space. The member serves no requests in the meantime. */
  readonly defragment: (signal: AbortSignal) => Promise<void>;
  readonly alarms: (signal: AbortSignal) => Promise<readonly EtcdAlarm[]>;
  readonly disarm: (signal: AbortSignal) => Promise<void>;
}

export interface DefragmentDeps {
  readonly backup: Omit<BackupStepOptions, 'after'>;
  /** Ordered with the leader last, so that leadership moves at most once. */
  readonly members: readonly DefragmentMember[];
  readonly clock: Pick<Clock, 'monotonic'>;
}

/**
 * Plan for an etcd that has reached its quota: back up, defragment one member at a time, and only then disarm the
 * NOSPACE alarm.
 */
export function defragmentPlan({ backup, members, clock }: DefragmentDeps): Plan {
  const first = backupStep({ ...backup, after: [] });
  const steps: Step[] = [first];
  for (const member of members) steps.push(defragmentMember(member, [steps.at(-1)?.id ?? first.id]));
  const before = [steps.at(-1)?.id ?? first.id];
  return [...steps, ...members.map((member) => disarmMember(member, before, clock))];
}

/**
 * Defragments a member once per run. The free space cannot be used to decide: etcd counts compacted pages as in use
 * until the next write, and a full etcd accepts no writes.
 */
function defragmentMember({ name, status, defragment }: DefragmentMember, after: readonly string[]): Step {
  let isDefragmented = false;
  return {
    id: `defragment/${name}`,
    title: `Defragment etcd on ${name}`,
    machine: name,
    after,
    timeout: minutes(15),
    async check(_past, signal) {
      const { leader, sizeBytes } = await status(signal);
      // Do not pause the next member until this one has rejoined.
      if (leader === undefined) return blocked('has no leader');
      return isDefragmented ? done : todo(`database size is ${sizeBytes / 1_000_000n} MB`);
    },
    async apply(_found, signal) {
      await defragment(signal);
      isDefragmented = true;
    },
  };
}

/**
 * How long the alarm must stay clear. Kubernetes writes every few seconds, and an etcd that is still full raises the
 * alarm again on the next write.
 */
const alarmClearPeriod: Millis = seconds(15);

function disarmMember(
  { name, alarms, disarm }: DefragmentMember,
  after: readonly string[],
  clock: DefragmentDeps['clock'],
): Step {
  let clearSince: Millis | undefined;
  return {
    id: `disarm/${name}`,
    title: `Disarm the etcd NOSPACE alarm on ${name}`,
    machine: name,
    after,
    timeout: minutes(5),
    async check(_past, signal) {
      if ((await alarms(signal)).some(({ alarm }) => alarm === 'NOSPACE')) {
        clearSince = undefined;
        return todo('NOSPACE alarm is active: the database is still full, or the alarm has not been disarmed');
      }
      clearSince ??= clock.monotonic();
      return clock.monotonic() - clearSince >= alarmClearPeriod
        ? done
        : blocked('no alarm; waiting 15s for it to stay clear');
    },
    apply: (_found, signal) => disarm(signal),
  };
}
