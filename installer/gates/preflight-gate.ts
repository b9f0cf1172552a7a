import type { Gate, Overridden } from '../../core/plan/gate.ts';
import { stop, wait } from '../../core/plan/gate.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { machineChecksFailed } from '../preflight/check-faults.ts';
import { probeMachine } from '../preflight/probes/probe-rack.ts';
import { checkMachine, describeBlockers } from '../preflight/run-checks.ts';
import { checksOf, type PlannedFacts } from './planned-facts.ts';

/** Repeats a machine's preflight checks right before its disk is written. They are described in docs/checks.md. */
export const preflightGate = (
  name: string,
  { checks, overrides }: PlannedFacts,
  { options, watch, ports }: Pick<OpenRack, 'options' | 'watch' | 'ports'>,
): Gate => {
  const planned = new Map(checksOf({ checks }, name).map((row) => [row.check, row]));
  // An override applies only to a check that failed in the plan. A machine whose install had already started has no
  // results in the plan.
  const allowed = overrides.filter(({ check }) => planned.size === 0 || planned.get(check)?.status === 'fail');
  return {
    id: 'checks',
    title: "The machine's preflight checks pass",
    async check(_found, signal) {
      const { spec } = options.rackFile;
      const rack = watch.rack();
      const probes = await probeMachine(name, { spec, rack, ports, signal });
      const now = checkMachine(name, {
        spec,
        rack,
        overrides: allowed,
        now: ports.clock.now().getTime(),
        probes: { rack: {}, machines: new Map([[name, probes]]) },
      });
      const failed = describeBlockers(now);
      if (failed.length > 0) return stop(machineChecksFailed({ name, failed }));
      const unsettled = now.find(({ status }) => status === 'pending');
      if (unsettled !== undefined) return wait(`${unsettled.check}: ${unsettled.says}`);
      // Overrides that were in the plan are already in the journal.
      const overridden = now.flatMap(({ check, says, override }): Overridden[] =>
        override === undefined || planned.get(check)?.says === says ? [] : [{ check, says, reason: override }],
      );
      return { kind: 'pass', overridden };
    },
  };
};
