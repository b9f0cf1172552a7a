import type { Plan, Step } from '../../../core/plan/step.ts';
import { blocked, done, todo } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../../core/values/millis.ts';
import type { EtcdAlarm, EtcdStatus } from '../../../talos/index.ts';
import { type BackUpFirst, backUpFirst } from '../backup/back-up-first.ts';

/** What one member of etcd does for it. */
export interface EtcdFile {
  readonly name: string;
  readonly status: (signal: AbortSignal) => Promise<Pick<EtcdStatus, 'leader' | 'sizeBytes'>>;
  /** Writes its file anew without what is free in it. The member answers nobody meanwhile. */
  readonly defragment: (signal: AbortSignal) => Promise<void>;
  readonly alarms: (signal: AbortSignal) => Promise<readonly EtcdAlarm[]>;
  readonly disarm: (signal: AbortSignal) => Promise<void>;
}

export interface DefragmentSite {
  readonly backup: Omit<BackUpFirst, 'after'>;
  /** The leader last, so that it is moved at most once. */
  readonly members: readonly EtcdFile[];
  readonly clock: Pick<Clock, 'monotonic'>;
}

/** Room in an etcd that is full: each member's file is written anew, one after another, and only then the alarm is taken back. */
export function defragmentPlan({ backup, members, clock }: DefragmentSite): Plan {
  const first = backUpFirst({ ...backup, after: [] });
  const steps: Step[] = [first];
  for (const member of members) steps.push(defragmentMember(member, [steps.at(-1)?.id ?? first.id]));
  const before = [steps.at(-1)?.id ?? first.id];
  return [...steps, ...members.map((member) => disarmMember(member, before, clock))];
}

/**
 * Done once in each run. How much is free in a file cannot be read just then: etcd counts what was compacted as used until the next
 * write, and a full one takes none.
 */
function defragmentMember({ name, status, defragment }: EtcdFile, after: readonly string[]): Step {
  let isAnew = false;
  return {
    id: `defragment/${name}`,
    title: `etcd on ${name} writes its file anew, without what is free in it`,
    machine: name,
    after,
    timeout: minutes(15),
    async check(_past, signal) {
      const { leader, sizeBytes } = await status(signal);
      // The next member pauses only when this one is back.
      if (leader === undefined) return blocked('knows no leader');
      return isAnew ? done : todo(`its file has ${sizeBytes / 1_000_000n} MB`);
    },
    async apply(_found, signal) {
      await defragment(signal);
      isAnew = true;
    },
  };
}

/** Kubernetes writes every few seconds, and an etcd that is still full raises its alarm with the next write. */
const quietFor: Millis = seconds(15);

function disarmMember(
  { name, alarms, disarm }: EtcdFile,
  after: readonly string[],
  clock: DefragmentSite['clock'],
): Step {
  let quietSince: Millis | undefined;
  return {
    id: `disarm/${name}`,
    title: `etcd on ${name} takes writes again`,
    machine: name,
    after,
    timeout: minutes(5),
    async check(_past, signal) {
      if ((await alarms(signal)).some(({ alarm }) => alarm === 'NOSPACE')) {
        quietSince = undefined;
        return todo('raises the alarm NOSPACE: its file is still full, or nobody has taken the alarm back');
      }
      quietSince ??= clock.monotonic();
      return clock.monotonic() - quietSince >= quietFor ? done : blocked('raises no alarm; it is looked at for 15 s');
    },
    apply: (_found, signal) => disarm(signal),
  };
}
