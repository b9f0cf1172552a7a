import { z } from 'zod';
import { runPod } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { type DrbdResponse, drbdResponse } from '../../../core/node-agent/drbd-state.ts';
import {
  type DiskName,
  type DisksResponse,
  disksResponse,
  type LinkCommand,
  type NodeCommand,
  type NodePool,
  type PoolResponse,
  poolResponse,
  type SurveyResponse,
  surveyResponse,
} from '../../../core/node-agent/protocol.ts';
import type { Clock } from '../../../core/ports.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { nodeAgentPod } from './agent-pod.ts';
import { type NodeReport, nodeReport } from './node-report.ts';

/**
 * Client for the node agent. Each call runs in its own pod. Faults: `agent/no-node-agent`, `agent/node-agent-failed`
 * and those of `runPod`.
 */
export interface NodeAgentClient {
  /** Reports the contents of these disks and what prevents wiping them. Read-only. */
  inspect(node: string, disks: readonly DiskName[], signal?: AbortSignal): Promise<DisksResponse>;
  /** Wipes the disks, irreversibly. `approved` holds the `marks` that the operator was shown. */
  empty(
    node: string,
    disks: readonly DiskName[],
    approved: readonly string[],
    signal?: AbortSignal,
  ): Promise<DisksResponse>;
  /** Compares the disks of a pool with these. Read-only. */
  compare(node: string, pool: NodePool, disks: readonly DiskName[], signal?: AbortSignal): Promise<PoolResponse>;
  /** Changes the pool to use exactly these disks. Moving the data of a large disk takes hours. */
  arrange(node: string, pool: NodePool, disks: readonly DiskName[], signal?: AbortSignal): Promise<PoolResponse>;
  /** Reports whether the pool exists or could be created. Read-only. */
  survey(node: string, pool: NodePool, disks: readonly DiskName[], signal?: AbortSignal): Promise<SurveyResponse>;
  make(node: string, pool: NodePool, disks: readonly DiskName[], signal?: AbortSignal): Promise<SurveyResponse>;
  /** Reads the DRBD state on the node. */
  listen(node: string, signal?: AbortSignal): Promise<DrbdResponse>;
  link(node: string, link: LinkCommand, signal?: AbortSignal): Promise<DrbdResponse>;
  examine(node: string, signal?: AbortSignal): Promise<NodeReport>;
}

export const noNodeAgent = defineFault<{ rack: string; why?: string }>('agent/no-node-agent', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, why }) =>
    `This operation needs the node agent, but the rack file of ${rack} sets no nodeAgent image${why === undefined ? '' : `: ${why}`}`,
  state: () => 'Nothing was started on any machine.',
  remedy: () => 'Set nodeAgent to an image name in your registry, then run: rackwright node-agent push',
});

const agentFailed = defineFault<{ node: string; why: string }>('agent/node-agent-failed', {
  kind: 'environment',
  title: ({ node, why }) => `The node agent on ${node} failed: ${why}`,
  state: ({ node }) => `The state of the disks of ${node} is unknown until they are inspected again.`,
  remedy: () =>
    'Run the same command again. If it keeps failing, check that the image matches this version of Rackwright.',
});

export function nodeAgentClient(
  { name: rack, nodeAgent: image }: Pick<RackSpec, 'name' | 'nodeAgent'>,
  kube: UseKube,
  clock: Pick<Clock, 'sleep' | 'monotonic'>,
): NodeAgentClient {
  // Commands are queued per node: two at once would each mistake the other's pod for a leftover.
  const lastCommands = new Map<string, Promise<unknown>>();
  const runCommand = async <Answer extends z.ZodType>(
    node: string,
    command: NodeCommand,
    schema: Answer,
    signal: AbortSignal | undefined,
  ): Promise<z.infer<Answer>> => {
    if (image === undefined) throw noNodeAgent({ rack });
    const run = () => kube((client) => runPod(client, nodeAgentPod(node, image, command), clock, signal));
    const running = lastCommands.get(node)?.then(run, run) ?? run();
    lastCommands.set(node, running);
    const { printed } = await running;
    const answer = schema.safeParse(parseLastJsonLine(printed));
    if (answer.success) return answer.data;
    throw agentFailed({
      node,
      why: failure.safeParse(parseLastJsonLine(printed)).data?.failed ?? printed.trim().slice(-300),
    });
  };
  return {
    inspect: (node, disks, signal) => runCommand(node, { do: 'look', disks: [...disks] }, disksResponse, signal),
    empty: (node, disks, approved, signal) =>
      runCommand(node, { do: 'empty', disks: [...disks], approved: [...approved] }, disksResponse, signal),
    compare: (node, pool, disks, signal) =>
      runCommand(node, { do: 'compare', pool, disks: [...disks] }, poolResponse, signal),
    arrange: (node, pool, disks, signal) =>
      runCommand(node, { do: 'arrange', pool, disks: [...disks] }, poolResponse, signal),
    survey: (node, pool, disks, signal) =>
      runCommand(node, { do: 'survey', pool, disks: [...disks] }, surveyResponse, signal),
    make: (node, pool, disks, signal) =>
      runCommand(node, { do: 'make', pool, disks: [...disks] }, surveyResponse, signal),
    listen: (node, signal) => runCommand(node, { do: 'listen' }, drbdResponse, signal),
    link: (node, link, signal) => runCommand(node, { do: 'link', link }, drbdResponse, signal),
    examine: (node, signal) => runCommand(node, { do: 'examine' }, nodeReport, signal),
  };
}

const failure = z.object({ failed: z.string() });

/** Parses the response, which is the last JSON line. Node.js may print warnings before it. */
function parseLastJsonLine(printed: string): unknown {
  const line = printed.split('\n').findLast((one) => one.startsWith('{')) ?? '';
  try {
    return JSON.parse(line) as unknown;
  } catch {
    return undefined;
  }
}
