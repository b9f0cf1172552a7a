import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { FindMachine } from '../../../rack/machines/choosing/find-machine.ts';
import { emptyStepId } from '../../../rack/memory/etcd-restore.ts';

/** `some`: of whatever cluster. `waits`: none, and its etcd waits to be told with what to begin, or whom to join. */
export type EtcdData = 'some' | 'none' | 'waits' | { readonly why: string };

export interface EmptyEtcd {
  readonly entry: MachineSpec;
  readonly after: readonly string[];
  readonly gates: readonly Gate[];
  readonly find: FindMachine;
  readonly dataOf: (entry: MachineSpec, signal: AbortSignal) => Promise<EtcdData>;
  /** Wipes the partition with the data and reboots; everything else on the machine stays. */
  readonly wipe: (entry: MachineSpec, seen: TalosObservation, signal: AbortSignal) => Promise<void>;
}

/**
 * A control plane has nothing of the old etcd any more. Once seen, it is never looked at again in the same restore: what it has later
 * is the new one.
 */
export function emptyEtcd({ entry, after, gates, find, dataOf, wipe }: EmptyEtcd): Step {
  const { name } = entry;
  return defineStep<TalosObservation>({
    id: emptyStepId(name),
    title: `${name} gives up its old data of etcd`,
    machine: name,
    after,
    gates,
    timeout: minutes(30),
    async check(past, signal) {
      if (past.confirmed) return done;
      const observation = await find(entry, signal);
      const { stage } = observation;
      if (stage !== 'running' && stage !== 'booting') return blocked(stage);
      const data = await dataOf(entry, signal);
      if (data === 'waits') return done;
      if (data === 'none') return blocked('has no data, and does not wait for any yet');
      if (data !== 'some') return blocked(data.why);
      return todo('has data of the old etcd', { found: observation });
    },
    apply: (seen, signal) => wipe(entry, seen, signal),
  });
}
