import { defineFault } from '../../../core/fault.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { EtcdView } from '../../../rack/access/etcd-state.ts';
import { restoreStepId } from '../../../rack/memory/etcd-restore.ts';

const restoreStartedElsewhere = defineFault<{ recordedMachine: string; name: string }>(
  'agent/restore-begun-elsewhere',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ recordedMachine }) => `The etcd restore was started on ${recordedMachine}, which is now unreachable`,
    state: ({ recordedMachine, name }) =>
      `No restore was started on ${name}: if ${recordedMachine} came back, there would be two clusters.`,
    remedy: ({ recordedMachine }) =>
      `Bring ${recordedMachine} back and run the same command again; or power it off permanently and add --retry ${restoreStepId}.`,
    retry: () => restoreStepId,
  },
);

export interface RestoreEtcd {
  /** The one machine on which etcd is bootstrapped. The others join it. */
  readonly entry: MachineSpec;
  readonly after: readonly string[];
  readonly queryEtcd: (entry: MachineSpec, signal: AbortSignal) => Promise<EtcdView>;
  /** Uploads the snapshot and requests a bootstrap from it. */
  readonly begin: (entry: MachineSpec, signal: AbortSignal) => Promise<void>;
}

/**
 * Step that bootstraps a single-member etcd from a backup. Only one machine is ever bootstrapped, and Talos refuses if
 * it has data, so repeating the request to the same machine is safe.
 */
export function restoreEtcd({ entry, after, queryEtcd, begin }: RestoreEtcd): Step {
  const { name } = entry;
  return defineStep<MachineSpec>({
    id: restoreStepId,
    title: `Bootstrap etcd on ${name} from the backup`,
    machine: name,
    after,
    timeout: minutes(30),
    once: true,
    async check(past, signal) {
      const recordedMachine = past.memory?.['machine'];
      if (past.uncertain && recordedMachine !== undefined && recordedMachine !== name)
        throw restoreStartedElsewhere({ recordedMachine, name });
      const view = await queryEtcd(entry, signal);
      if (view.kind === 'member') return done;
      if (view.kind === 'unclear') return blocked(view.reason);
      if (view.isBootstrapping === true)
        return blocked(`is starting${view.says === undefined ? '' : `: ${view.says}`}`);
      const memory = { machine: name };
      return todo(view.says ?? 'is waiting for bootstrap', { found: entry, memory, untouched: true });
    },
    apply: begin,
  });
}
