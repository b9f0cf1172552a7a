import { z } from 'zod';
import { runPod } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { type EndsAnswer, endsAnswer } from '../../../core/node-agent/drbd-ends.ts';
import {
  type DiskName,
  type DisksAnswer,
  disksAnswer,
  type Link,
  type NodePool,
  type Order,
  type PoolAnswer,
  poolAnswer,
  type SurveyAnswer,
  surveyAnswer,
} from '../../../core/node-agent/protocol.ts';
import type { Clock } from '../../../core/ports.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { agentPod } from './agent-pod.ts';
import { type NodeReport, nodeReport } from './node-report.ts';

/**
 * What the agent on a node does for us, each time in a pod of its own. Faults: `agent/no-node-agent`, `agent/node-agent-failed`, those of
 * `runPod`.
 */
export interface NodeAgent {
  /** What these disks hold, and what is in the way of emptying them. Writes nothing. */
  look(node: string, disks: readonly DiskName[], signal?: AbortSignal): Promise<DisksAnswer>;
  /** Cannot be undone. `approved`: the `marks` that the operator was shown. */
  empty(
    node: string,
    disks: readonly DiskName[],
    approved: readonly string[],
    signal?: AbortSignal,
  ): Promise<DisksAnswer>;
  /** How the disks of a pool differ from these. Writes nothing. */
  compare(node: string, pool: NodePool, disks: readonly DiskName[], signal?: AbortSignal): Promise<PoolAnswer>;
  /** Makes the pool lie on exactly these disks: copying a large one takes hours. */
  arrange(node: string, pool: NodePool, disks: readonly DiskName[], signal?: AbortSignal): Promise<PoolAnswer>;
  /** Whether the pool is there, or could be made. Writes nothing. */
  survey(node: string, pool: NodePool, disks: readonly DiskName[], signal?: AbortSignal): Promise<SurveyAnswer>;
  make(node: string, pool: NodePool, disks: readonly DiskName[], signal?: AbortSignal): Promise<SurveyAnswer>;
  /** What DRBD says there. */
  listen(node: string, signal?: AbortSignal): Promise<EndsAnswer>;
  link(node: string, link: Link, signal?: AbortSignal): Promise<EndsAnswer>;
  examine(node: string, signal?: AbortSignal): Promise<NodeReport>;
}

const noNodeAgent = defineFault<{ rack: string }>('agent/no-node-agent', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `The rack file of ${rack} names no image of the node agent, which is asked for this`,
  state: () => 'Nothing was started on any machine.',
  remedy: () => 'npm run package makes it. Put it into a registry of yours, and its name under nodeAgent.',
});

const agentFailed = defineFault<{ node: string; why: string }>('agent/node-agent-failed', {
  kind: 'environment',
  title: ({ node, why }) => `The node agent on ${node} did not carry out its order: ${why}`,
  state: ({ node }) => `What is on the disks of ${node} has to be looked at anew.`,
  remedy: () => 'Run the same command again. If it stays so, see that the image is of this version of Rackwright.',
});

export function nodeAgent(
  { name: rack, nodeAgent: image }: Pick<RackSpec, 'name' | 'nodeAgent'>,
  kube: UseKube,
  clock: Pick<Clock, 'sleep' | 'monotonic'>,
): NodeAgent {
  // Two orders for one node would take each other's pod for one that was left behind.
  const lastOrders = new Map<string, Promise<unknown>>();
  const give = async <Answer extends z.ZodType>(
    node: string,
    order: Order,
    form: Answer,
    signal: AbortSignal | undefined,
  ): Promise<z.infer<Answer>> => {
    if (image === undefined) throw noNodeAgent({ rack });
    const run = () => kube((client) => runPod(client, agentPod(node, image, order), clock, signal));
    const running = lastOrders.get(node)?.then(run, run) ?? run();
    lastOrders.set(node, running);
    const { printed } = await running;
    const answer = form.safeParse(lastObject(printed));
    if (answer.success) return answer.data;
    throw agentFailed({ node, why: failure.safeParse(lastObject(printed)).data?.failed ?? printed.trim().slice(-300) });
  };
  return {
    look: (node, disks, signal) => give(node, { do: 'look', disks: [...disks] }, disksAnswer, signal),
    empty: (node, disks, approved, signal) =>
      give(node, { do: 'empty', disks: [...disks], approved: [...approved] }, disksAnswer, signal),
    compare: (node, pool, disks, signal) => give(node, { do: 'compare', pool, disks: [...disks] }, poolAnswer, signal),
    arrange: (node, pool, disks, signal) => give(node, { do: 'arrange', pool, disks: [...disks] }, poolAnswer, signal),
    survey: (node, pool, disks, signal) => give(node, { do: 'survey', pool, disks: [...disks] }, surveyAnswer, signal),
    make: (node, pool, disks, signal) => give(node, { do: 'make', pool, disks: [...disks] }, surveyAnswer, signal),
    listen: (node, signal) => give(node, { do: 'listen' }, endsAnswer, signal),
    link: (node, link, signal) => give(node, { do: 'link', link }, endsAnswer, signal),
    examine: (node, signal) => give(node, { do: 'examine' }, nodeReport, signal),
  };
}

const failure = z.object({ failed: z.string() });

/** Its answer is the last line; a Node may have warned of something before. */
function lastObject(printed: string): unknown {
  const line = printed.split('\n').findLast((one) => one.startsWith('{')) ?? '';
  try {
    return JSON.parse(line) as unknown;
  } catch {
    return undefined;
  }
}
