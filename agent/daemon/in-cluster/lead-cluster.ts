import type { Emit } from '../../../core/event.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { RackState } from '../../../core/rack-state.ts';
import { type Millis, millis, seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { controlStateOf } from '../../../rack/control/control-requests.ts';
import { readSharedControl } from '../../../rack/shared/shared-control.ts';
import { stateStore } from '../../../rack/shared/state-store.ts';
import type { StatusJob } from '../../status/check-status.ts';
import { type AgentPorts, runAgent } from '../run-agent.ts';
import { agentUpgrade } from './agent-upgrade.ts';
import { lockWatcher } from './lock-watcher.ts';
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
/** A poll opens a connection to each machine, so a large rack is polled less often. */
const pollTimePerMachine: Millis = millis(300);

/** Monitors, backs up and reconciles for one term. Calls `resign` when it has to hand over. */
export async function leadCluster(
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
