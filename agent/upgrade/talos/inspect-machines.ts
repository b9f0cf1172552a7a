import pLimit from 'p-limit';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { blocked, done, type Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { queryLimit } from '../../../rack/machines/query-each.ts';
import { machinesToChange } from '../../../rack/run/machines-to-change.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { outcomeOf, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { etcdLeader } from './etcd-leader.ts';
import { upgradeOrder } from './upgrade-order.ts';

/** A machine of the cluster and its observed state. */
export interface ObservedMachine {
  readonly entry: MachineSpec;
  readonly observation: TalosObservation;
}

/**
 * Reads the Talos version of the selected machines and returns them in upgrade order. Returns the run's outcome instead
 * if one is unreachable.
 */
export async function inspectMachines(
  rack: OpenRack,
  { only, answerTimeout: timeout }: { readonly only: readonly string[]; readonly answerTimeout: Millis },
): Promise<readonly ObservedMachine[] | { readonly early: RunOutcome }> {
  const seen = new Map<string, TalosObservation>();
  const selected = machinesToChange(rack, only);
  rack.watch.leaveToSteps(selected.map(({ address }) => address));
  const machines = upgradeOrder(selected, { leader: await etcdLeader(rack) });
  const early = outcomeOf(await rack.execute(inspectPlan(rack, seen, { machines, timeout })));
  if (early !== undefined) return { early };
  return machines.flatMap((entry) => {
    const observation = seen.get(entry.name);
    return observation === undefined ? [] : [{ entry, observation }];
  });
}

/** Steps that read each machine's state into `seen`. */
function inspectPlan(
  { watch, options }: OpenRack,
  seen: Map<string, TalosObservation>,
  { machines, timeout }: { readonly machines: readonly MachineSpec[]; readonly timeout: Millis },
): Plan {
  const find = machineFinder({ spec: options.rackFile.spec, ...watch });
  const limit = pLimit(queryLimit);
  return machines.map((entry) => ({
    id: `answer/${entry.name}`,
    title: `Read the Talos version of ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout,
    async check(_past, signal) {
      const observation = await limit(() => find(entry, signal));
      if (observation.mode === 'maintenance') return blocked('is in maintenance mode and not part of the cluster');
      seen.set(entry.name, observation);
      return done;
    },
  }));
}
