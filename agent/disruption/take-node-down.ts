import { nodeReadiness } from '../../cluster/index.ts';
import type { Journal } from '../../core/journal/journal.ts';
import type { Gate } from '../../core/plan/gate.ts';
import { inSequence } from '../../core/plan/in-sequence.ts';
import { done, type Plan, type Step } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess, UseKube } from '../../rack/access/cluster-access.ts';
import { checkAhead } from './check-ahead.ts';
import { cordonNode } from './cordon.ts';
import { drainNode } from './drain/drain-node.ts';
import { isSingleNode } from './drain/is-single-node.ts';
import { findNode } from './find-node.ts';
import { drainGates } from './gates/workloads/drain-gates.ts';

export interface TakeDownDeps {
  readonly spec: Pick<RackSpec, 'machines'>;
  readonly cluster: Pick<ClusterAccess, 'kube'>;
  readonly journal: Pick<Journal, 'pastOf'>;
}

export interface TakeDown {
  readonly after: readonly string[];
  /** The steps that follow the drain, up to the one that takes the machine down. They run in sequence. */
  readonly steps: Plan;
  /** Gates of the cordon, besides those of `steps`. Default: `drainGates` for this node alone. */
  readonly gates?: readonly Gate[];
  /** Skips the drain if the node is NotReady, because its pods would never terminate. For repairs. */
  readonly mayBeNotReady?: boolean;
}

/**
 * Cordons and drains a node, then runs `steps`. Their checks and gates also run before the cordon, so a refusal leaves
 * the node in service. Run the plan inside `uncordonOnExit` or `withUncordon`.
 */
export function takeNodeDown(
  entry: MachineSpec,
  { spec, cluster: { kube }, journal }: TakeDownDeps,
  { after, steps, gates = drainGates([entry.name], kube), mayBeNotReady = false }: TakeDown,
): Plan {
  const { name } = entry;
  const plain = cordonNode(name, kube, after);
  const cordon: Step = {
    ...plain,
    gates,
    async check(past, signal) {
      const node = await kube((client) => findNode(client, entry, signal));
      return node === undefined ? done : plain.check(past, signal);
    },
  };
  const drain = drainNode(name, kube, []);
  const drains = isSingleNode(spec) ? [] : [mayBeNotReady ? unlessNotReady(drain, name, kube) : drain];
  return inSequence([checkAhead(cordon, steps, journal), ...drains, ...steps]).map((step, at) =>
    at === 0 ? { ...step, after } : step,
  );
}

const unlessNotReady = (drain: Step, name: string, kube: UseKube): Step => ({
  ...drain,
  async check(past, signal) {
    const node = await kube((client) => client.get('v1', 'Node', name, undefined, signal));
    return node === undefined || nodeReadiness(node).kind !== 'ready' ? done : drain.check(past, signal);
  },
});
