import { digText } from '../../../cluster/index.ts';
import type { Emit } from '../../../core/event.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { Clock } from '../../../core/ports.ts';
import type { RackState } from '../../../core/rack-state.ts';
import { type Millis, millis, minutes, seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { leaseRef } from '../../../rack/access/cluster-lock.ts';
import { controlStateOf } from '../../../rack/control/control-requests.ts';
import { readSharedControl } from '../../../rack/shared/shared-control.ts';
import { stateStore } from '../../../rack/shared/state-store.ts';
import type { StatusJob } from '../../status/check-status.ts';
import { type AgentPorts, runAgent } from '../run-agent.ts';
import { agentUpgrade } from './agent-upgrade.ts';
import { leaderElection } from './leader-election.ts';
import { machineResources } from './machine-resources.ts';
import { type OperationStatus, operationResource } from './operation-resource.ts';
import { type DesiredRack, Reconciler } from './reconciler.ts';

/** Where a leader reports. Each term gets a new one, so that a standby replica exports nothing stale. */
export interface TermOutput {
  readonly emit: Emit;
  readonly onState: (state: RackState) => void;
  readonly onPhase: (phase: OperationStatus['phase']) => void;
  readonly end: () => void;
}

export interface ClusterAgentOptions {
  /** The name of the Rack. */
  readonly rack: string;
  /** The node that this replica runs on. */
  readonly node: string;
  /** Connects with the pod's service account. */
  readonly kube: UseKube;
  readonly load: () => Promise<DesiredRack & { readonly job: StatusJob }>;
  readonly beginTerm: () => TermOutput;
  readonly signal: AbortSignal;
}

const reconcileInterval: Millis = seconds(10);
/** How long the other replica has to take over before this one competes again. */
const handOverTime: Millis = minutes(1);
/** If it did not, this one only monitors and backs up for this long before it offers the lead again. */
const handOverRetry: Millis = minutes(5);
/** A poll opens a connection to each machine, so a large rack is polled less often. */
const pollTimePerMachine: Millis = millis(300);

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

async function leadCluster(
  {
    rack,
    node,
    kube,
    load,
    beginTerm,
    signal,
    isAlone,
    delay,
  }: ClusterAgentOptions & { isAlone: () => boolean; delay: Millis },
  resign: () => void,
  ports: AgentPorts,
): Promise<'hand-over' | undefined> {
  const { clock } = ports;
  const { emit, onState, onPhase, end } = beginTerm();
  const warn = warnOnce(emit, signal);
  const resource = operationResource({ kube, rack, signal }, clock);
  const reconciler = new Reconciler({
    clock,
    load,
    operation: {
      ...resource,
      async read() {
        const operation = await resource.read();
        if (operation.status !== undefined) onPhase(operation.status.phase);
        return operation;
      },
      write: (status) => resource.write(status).then(() => onPhase(status.phase)),
    },
    otherRun: lockWatcher(kube, clock, signal),
    pausedFor: async () => controlStateOf(Object.values((await readSharedControl(stateStore(kube))).requests)).paused,
    plan: (desired, retry) => agentUpgrade({ rack: desired.rack, retry, signal }, ports),
    execute(desired, retry, consumeRetry) {
      const { name, machines } = desired.rack.rackFile.spec;
      emit({
        type: 'run.started',
        command: 'rackwright upgrade',
        rack: name,
        machines: machines.map(({ name: one, role }) => ({ name: one, role })),
      });
      const hasDesiredStateChanged = () =>
        load().then(
          ({ digest }) => digest !== desired.digest,
          (thrown: unknown) => {
            if (faultFrom(thrown).kind === 'environment') throw thrown;
            return true;
          },
        );
      const run = { ownNode: isAlone() ? undefined : node, hasDesiredStateChanged, consumeRetry, emit };
      return agentUpgrade({ rack: desired.rack, retry, signal, run }, ports);
    },
  });
  const reconcile = async () => {
    await clock.sleep(delay, signal);
    while (!signal.aborted) {
      if ((await reconciler.reconcile().catch(warn)) === 'hand-over') return 'hand-over';
      await clock.sleep(reconcileInterval, signal);
    }
    return undefined;
  };
  const updateMachines = machineResources(kube, signal);
  let known: string | undefined;
  const monitoring = runAgent(
    {
      load: async () => load().then(({ job, rack: place }) => ({ job, place })),
      async onState(state, lines) {
        onState(state);
        // A plan depends on the drift and on which machines are locked.
        const drifted = lines.flatMap(({ kind, says }) => (kind === 'machine-differs' ? says : []));
        const now = JSON.stringify([drifted, state.nodes.flatMap(({ name, isLocked }) => (isLocked ? name : []))]);
        if (known !== undefined && now !== known) reconciler.invalidate();
        known = now;
        await updateMachines(state, lines).catch(warn);
      },
      pollTimePerMachine,
      emit,
      signal,
    },
    ports,
  );
  const [result] = await Promise.all([reconcile().finally(resign), monitoring]).finally(end);
  return result;
}

/** Reports a failure unless it repeats the last one. */
function warnOnce(emit: Emit, signal: AbortSignal): (thrown: unknown) => undefined {
  let last: string | undefined;
  return (thrown) => {
    const { message } = faultFrom(thrown);
    if (message !== last && !signal.aborted) emit({ type: 'plan.doubted', reason: message });
    last = message;
    return undefined;
  };
}

/** Returns a function that names the holder of the cluster lock, unless it has stopped renewing. */
function lockWatcher(
  kube: UseKube,
  clock: Pick<Clock, 'monotonic'>,
  signal: AbortSignal,
): () => Promise<string | undefined> {
  const { apiVersion, kind, metadata } = leaseRef;
  let seen: { readonly renewed: string | undefined; readonly at: Millis } | undefined;
  return async () => {
    const lease = await kube((client) => client.get(apiVersion, kind, metadata.name, metadata.namespace, signal));
    const renewed = digText(lease, 'spec', 'renewTime');
    if (seen === undefined || seen.renewed !== renewed) seen = { renewed, at: clock.monotonic() };
    return clock.monotonic() - seen.at < seconds(30) ? digText(lease, 'spec', 'holderIdentity') : undefined;
  };
}
