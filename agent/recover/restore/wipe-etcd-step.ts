import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { FindMachine } from '../../../rack/machines/matching/find-machine.ts';
import { wipeEtcdStepId } from '../../../rack/memory/etcd-restore.ts';

/** `some`: has etcd data, of any cluster. `waits`: has none, and etcd is waiting to be bootstrapped or to join. */
export type EtcdData = 'some' | 'none' | 'waits' | { readonly why: string };

export interface WipeEtcdStepOptions {
  readonly entry: MachineSpec;
  readonly after: readonly string[];
  readonly gates: readonly Gate[];
  readonly find: FindMachine;
  readonly dataOf: (entry: MachineSpec, signal: AbortSignal) => Promise<EtcdData>;
  /** Wipes the partition with the etcd data and reboots. Everything else on the machine is kept. */
  readonly wipe: (entry: MachineSpec, seen: TalosObservation, signal: AbortSignal) => Promise<void>;
}

/**
 * Step that wipes the old etcd data from a control plane. Once confirmed it is not rechecked in the same restore,
 * because any later data belongs to the new etcd.
 */
export function wipeEtcdStep({ entry, after, gates, find, dataOf, wipe }: WipeEtcdStepOptions): Step {
  const { name } = entry;
  return defineStep<TalosObservation>({
    id: wipeEtcdStepId(name),
    title: `Wipe the old etcd data on ${name}`,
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
      if (data === 'none') return blocked('has no etcd data, but etcd is not waiting for bootstrap yet');
      if (data !== 'some') return blocked(data.why);
      return todo('has old etcd data', { found: observation });
    },
    apply: (seen, signal) => wipe(entry, seen, signal),
  });
}
