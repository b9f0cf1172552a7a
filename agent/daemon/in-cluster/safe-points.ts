import { type Gate, pass } from '../../../core/plan/gate.ts';
import type { Plan, Step } from '../../../core/plan/step.ts';
import { disruptsMachine, gateMachineStart } from '../../../rack/control/gate-machine-start.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/** Why a run stopped at a safe point before it had finished. */
export type Yield = 'window' | 'paused' | 'changed' | 'own-node' | 'aborted';

export interface RunControl {
  /** The node that this replica runs on, if another replica can take over for it. */
  readonly ownNode: string | undefined;
  readonly hasDesiredStateChanged: () => Promise<boolean>;
  /** Called right before a retried step acts, so that one retry permits one attempt. */
  readonly consumeRetry: (step: string) => Promise<void>;
}

type SafePoints = RunControl & {
  readonly retry: readonly string[];
  readonly yieldFor: (reason: Yield) => void;
};

/** Adds the points at which the agent leaves a run. They change no step and relax no gate. */
export function withSafePoints(plan: Plan, { orders }: OpenRack, points: SafePoints): Plan {
  const { ownNode, hasDesiredStateChanged, consumeRetry, retry, yieldFor } = points;
  const yieldGate = (reasonOf: () => Promise<Yield | undefined>): Gate => ({
    id: 'agent-continues',
    title: 'The cluster agent has no reason to leave the run',
    isFinal: true,
    async check() {
      const reason = await reasonOf();
      if (reason === undefined) return pass;
      yieldFor(reason);
      return { kind: 'wait', reason: 'the cluster agent is leaving the run', isPatient: true };
    },
  });
  const betweenMachines = yieldGate(async () => {
    if ((await orders.now()).paused !== undefined) return 'paused';
    return (await hasDesiredStateChanged()) ? 'changed' : undefined;
  });
  // Also for a machine in progress, which a new leader may find itself on.
  const handOver = yieldGate(async () => 'own-node');
  const amend = (step: Step): Step => ({
    ...step,
    ...(step.machine === ownNode && disruptsMachine(step) && { gates: [handOver, ...(step.gates ?? [])] }),
    ...(retry.includes(step.id) && {
      async apply(found, signal) {
        await consumeRetry(step.id);
        await step.apply?.(found, signal);
      },
    }),
  });
  return gateMachineStart(plan.map(amend), ({ isHarmless }) => (isHarmless ? [] : [betweenMachines])).steps;
}
