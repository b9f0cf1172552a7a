import { type Millis, millis, minutes } from '../../../core/values/millis.ts';
import { type AgentPorts } from '../run-agent.ts';
import { type ClusterAgentOptions, leadCluster } from './lead-cluster.ts';
import { leaderElection } from './leader-election.ts';

/** How long the other replica has to take over before this one competes again. */
const handOverTime: Millis = minutes(1);
/** If it did not, this one only monitors and backs up for this long before it offers the lead again. */
const handOverRetry: Millis = minutes(5);

/** Runs one replica until the signal aborts. The leader monitors, backs up and reconciles; the other only stands by. */
export async function runClusterAgent(options: ClusterAgentOptions, ports: AgentPorts): Promise<void> {
  const { kube, node, signal } = options;
  const { clock } = ports;
  let isAlone = false;
  const load: typeof options.load = async () => {
    const desired = await options.load();
    isAlone = desired.job.spec.machines.filter(({ role }) => role === 'controlplane').length === 1;
    return desired;
  };
  const election = leaderElection({ kube, clock, identity: node, isAlone: () => isAlone });
  let hasHandedOver = false as boolean;
  for (;;) {
    const elected = await election.acquire(signal, hasHandedOver ? handOverTime : undefined);
    if (elected === undefined) return;
    const isUnrelieved: boolean = hasHandedOver && !elected.wasRelieved;
    const term = new AbortController();
    const ended = AbortSignal.any([signal, term.signal]);
    const lead = {
      ...options,
      load,
      signal: ended,
      isAlone: () => isAlone,
      delay: isUnrelieved ? handOverRetry : millis(0),
    };
    const [end]: ['hand-over' | undefined, unknown] = await Promise.all([
      leadCluster(lead, () => term.abort(), ports),
      election.hold(ended).finally(() => term.abort()),
    ]);
    await election.release();
    hasHandedOver = end === 'hand-over';
  }
}
