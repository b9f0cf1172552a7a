import { zoneOf } from '../../../core/rack-spec/keys/machine-entry.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import type { TimeWindow } from '../../../core/values/time-window.ts';

/** The operator's flags that control the pace of a rollout. */
export interface UpgradePace {
  /** `--canary`: the machine that goes first, alone. */
  readonly canary: string | undefined;
  /** `--workers`: how many workers go down together, as a count or a percentage of all workers. */
  readonly workers: { readonly count: number } | { readonly percent: number };
  /** `--soak`: how long machines must stay healthy before the next ones start. */
  readonly soak: Millis;
  /** `--window`: the maintenance window, outside which no machine starts. */
  readonly window: TimeWindow | undefined;
}

export interface BatchOptions extends Pick<UpgradePace, 'canary' | 'workers'> {
  /** The number of workers in the cluster, which is the base of a percentage. */
  readonly allWorkers: number;
  /** Machines that an earlier run left unfinished. */
  readonly begun: readonly string[];
  /** Whether a machine must not be down together with any other. */
  readonly isAlone: (name: string) => boolean;
}

/**
 * Groups machines into batches that go down together, in the order of `machines`. The canary, each control plane, and
 * each machine that may hold volume replicas go alone, because their gate results would not hold once another machine
 * has gone down.
 */
export function batchesOf(
  machines: readonly MachineSpec[],
  options: BatchOptions,
): readonly (readonly MachineSpec[])[] {
  // Unfinished machines go first, regardless of the current flags and etcd leader: a failed one must stop the run
  // before another is touched.
  const { begun = [], rest = [] } = Object.groupBy(machines, ({ name }) =>
    options.begun.includes(name) ? 'begun' : 'rest',
  );
  return [...inBatches(begun, options), ...inBatches(rest, options)];
}

function inBatches(
  machines: readonly MachineSpec[],
  { canary, workers, allWorkers, isAlone }: BatchOptions,
): readonly (readonly MachineSpec[])[] {
  const limit = 'count' in workers ? workers.count : Math.max(1, Math.floor((allWorkers * workers.percent) / 100));
  const first = machines.filter(({ name }) => name === canary);
  const others = machines.filter(({ name }) => name !== canary);
  const isSingle = ({ role, name }: MachineSpec) => role === 'controlplane' || isAlone(name);
  const together = others.filter((entry) => !isSingle(entry));
  // Batch within one failure domain: replicas are spread to survive the loss of one domain, not two.
  const domains = limit === 1 ? [together] : [...Map.groupBy(together, zoneOf).values()];
  const chunks = domains.flatMap((all) =>
    Array.from({ length: Math.ceil(all.length / limit) }, (_, at) => all.slice(at * limit, (at + 1) * limit)),
  );
  const alone = (role: MachineSpec['role']) =>
    others.filter((entry) => isSingle(entry) && entry.role === role).map((entry) => [entry]);
  return [...(first.length === 0 ? [] : [first]), ...alone('controlplane'), ...chunks, ...alone('worker')];
}
