import { zoneOf } from '../../../core/rack-spec/keys/machine-entry.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import type { TimeWindow } from '../../../core/values/time-window.ts';

/** How fast an upgrade goes, as far as the operator says. */
export interface UpgradePace {
  /** Goes first and by itself. */
  readonly canary: string | undefined;
  /** How many workers go down together: a number, or a share of all workers in percent. */
  readonly workers: { readonly count: number } | { readonly percent: number };
  /** How long machines have to stay well before the next ones are begun. */
  readonly soak: Millis;
  /** No machine is begun outside of it. */
  readonly window: TimeWindow | undefined;
}

export interface Waves extends Pick<UpgradePace, 'canary' | 'workers'> {
  /** All workers of the cluster, of which a share is a share. */
  readonly allWorkers: number;
  /** Machines that an earlier run has not brought to their end. */
  readonly begun: readonly string[];
  /** Machines that must not be missed together with any other. */
  readonly isAlone: (name: string) => boolean;
}

/**
 * Machines that go down together, in the order of `machines`. The canary, every control plane, and whoever may have copies of volumes
 * go by themselves: what is asked before one goes down is not true any more when another one has just gone.
 */
export function wavesOf(machines: readonly MachineSpec[], waves: Waves): readonly (readonly MachineSpec[])[] {
  // Whatever the flags and the leader of etcd are by now: one that has failed has to stop the run before another one is touched.
  const { begun = [], rest = [] } = Object.groupBy(machines, ({ name }) =>
    waves.begun.includes(name) ? 'begun' : 'rest',
  );
  return [...inWaves(begun, waves), ...inWaves(rest, waves)];
}

function inWaves(
  machines: readonly MachineSpec[],
  { canary, workers, allWorkers, isAlone }: Waves,
): readonly (readonly MachineSpec[])[] {
  const limit = 'count' in workers ? workers.count : Math.max(1, Math.floor((allWorkers * workers.percent) / 100));
  const first = machines.filter(({ name }) => name === canary);
  const others = machines.filter(({ name }) => name !== canary);
  const isSingle = ({ role, name }: MachineSpec) => role === 'controlplane' || isAlone(name);
  const together = others.filter((entry) => !isSingle(entry));
  // Replicas are spread over failure domains so that they outlive one of them, and not two.
  const domains = limit === 1 ? [together] : [...Map.groupBy(together, zoneOf).values()];
  const chunks = domains.flatMap((all) =>
    Array.from({ length: Math.ceil(all.length / limit) }, (_, at) => all.slice(at * limit, (at + 1) * limit)),
  );
  const alone = (role: MachineSpec['role']) =>
    others.filter((entry) => isSingle(entry) && entry.role === role).map((entry) => [entry]);
  return [...(first.length === 0 ? [] : [first]), ...alone('controlplane'), ...chunks, ...alone('worker')];
}
