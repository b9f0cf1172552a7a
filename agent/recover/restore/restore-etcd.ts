import { defineFault } from '../../../core/fault.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { EtcdView } from '../../../rack/access/ask-etcd.ts';
import { restoreStepId } from '../../../rack/memory/etcd-restore.ts';

const otherTold = defineFault<{ told: string; name: string }>('agent/restore-begun-elsewhere', {
  kind: 'operator',
  exitCode: 3,
  title: ({ told }) => `etcd was told to begin from the backup on ${told}, which does not answer any more`,
  state: ({ told, name }) => `${name} was told nothing: if ${told} comes back, there would be two clusters.`,
  remedy: ({ told }) =>
    `Bring ${told} back and run the same command again; or switch it off for good, and run it with --retry ${restoreStepId}.`,
});

export interface RestoreEtcd {
  /** The one machine on which it begins; the others join it. */
  readonly entry: MachineSpec;
  readonly after: readonly string[];
  readonly askEtcd: (entry: MachineSpec, signal: AbortSignal) => Promise<EtcdView>;
  /** Sends the backup, and tells the machine to begin with it. */
  readonly begin: (entry: MachineSpec, signal: AbortSignal) => Promise<void>;
}

/**
 * etcd lives again with what is in a backup, and one member. Only one machine is ever told, and Talos refuses where there are data; so
 * telling the same one again is safe.
 */
export function restoreEtcd({ entry, after, askEtcd, begin }: RestoreEtcd): Step {
  const { name } = entry;
  return defineStep<MachineSpec>({
    id: restoreStepId,
    title: `etcd begins on ${name} with the backup`,
    machine: name,
    after,
    timeout: minutes(30),
    once: true,
    async check(past, signal) {
      const told = past.memory?.['machine'];
      if (past.uncertain && told !== undefined && told !== name) throw otherTold({ told, name });
      const view = await askEtcd(entry, signal);
      if (view.kind === 'member') return done;
      if (view.kind === 'unclear') return blocked(view.reason);
      if (view.isTold === true) return blocked(`begins${view.says === undefined ? '' : `: ${view.says}`}`);
      const memory = { machine: name };
      return todo(view.says ?? 'waits to be told', { found: entry, memory, untouched: true });
    },
    apply: begin,
  });
}
