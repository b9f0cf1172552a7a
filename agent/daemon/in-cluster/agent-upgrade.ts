import type { Emit, Event } from '../../../core/event.ts';
import type { FaultView } from '../../../core/fault.ts';
import type { PlanView } from '../../../core/plan/plan-view.ts';
import { minutes } from '../../../core/values/millis.ts';
import { parseWindow, type TimeWindow } from '../../../core/values/time-window.ts';
import type { RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { windowStepId } from '../../upgrade/rollout/maintenance-window.ts';
import { runUpgrade } from '../../upgrade/run-upgrade.ts';
import { upgradeParts } from '../../upgrade/upgrade-parts.ts';
import { type RunControl, withSafePoints, type Yield } from './safe-points.ts';

/** A loaded Rack resource, with the state and credentials of this replica. */
export type AgentRack = Pick<
  RackOptions,
  | 'rackFile'
  | 'directory'
  | 'stateDirectory'
  | 'identityPath'
  | 'cacheDirectory'
  | 'talosconfig'
  | 'bucketLogin'
  | 'writer'
>;

export type UpgradeResult =
  | { readonly kind: 'finished' }
  | { readonly kind: 'planned'; readonly plans: readonly PlanView[] }
  | { readonly kind: 'yielded'; readonly reason: Yield }
  /** Another run holds the cluster lock, Kubernetes was unreachable, or this replica is stopping. */
  | { readonly kind: 'postponed'; readonly reason: string }
  | { readonly kind: 'failed'; readonly faults: readonly FaultView[] };

export interface UpgradeRequest {
  readonly rack: AgentRack;
  /** The `once` steps that a person has permitted to run again. */
  readonly retry: readonly string[];
  /** Aborts when this replica stops leading. */
  readonly signal: AbortSignal;
  /** Absent for a dry run. */
  readonly run?: RunControl & { readonly emit: Emit };
}

export function windowOf({ rackFile }: Pick<AgentRack, 'rackFile'>): TimeWindow | undefined {
  const window = parseWindow(rackFile.spec.clusterAgent?.window ?? '');
  return window && { timeZone: 'UTC', ...window };
}

/** Faults after which the same run can simply be started again. */
const transientCodes: ReadonlySet<string> = new Set(['kube/unreachable', 'kube/unavailable', 'rack/cluster-claimed']);

/**
 * Runs `rackwright upgrade`, or its dry run. Where the command would wait with the cluster lock held, the run ends
 * instead. Never throws.
 */
export async function agentUpgrade(
  { rack, retry, signal, run }: UpgradeRequest,
  ports: RackPorts,
  upgrade: typeof runUpgrade = runUpgrade,
): Promise<UpgradeResult> {
  const interrupt = new AbortController();
  let yielded: Yield | undefined;
  const yieldFor = (reason: Yield) => {
    if (yielded !== 'aborted') yielded = reason;
    interrupt.abort();
  };
  const plans: PlanView[] = [];
  const faults: FaultView[] = [];
  const emit = (event: Event) => {
    if (event.type === 'plan.proposed') plans.push(event.plan);
    if ((event.type === 'step.failed' || event.type === 'run.finished') && event.fault) faults.push(event.fault);
    if (event.type === 'step.waiting' && event.step === windowStepId(event.machine ?? '')) yieldFor('window');
    run?.emit(event);
  };
  const { soakMinutes = 0, outage } = rack.rackFile.spec.clusterAgent ?? {};
  // The command line that finishes this run from any computer.
  const command = 'rackwright upgrade';
  const exitCode = await upgrade(
    {
      ...rack,
      command,
      resumeCommand: command,
      readOnly: run === undefined,
      isInCluster: true,
      retry,
      emit,
      leave: () => yieldFor('aborted'),
      pause: AbortSignal.any([signal, interrupt.signal]),
      stop: signal,
      ...(run && { amendPlan: (plan, open) => withSafePoints(plan, open, { ...run, retry, yieldFor }) }),
      only: [],
      parts: upgradeParts,
      pace: { canary: undefined, workers: { count: 1 }, soak: minutes(soakMinutes), window: windowOf(rack) },
      isStaged: false,
      through: undefined,
      outageBecause: outage,
      offlineBecause: undefined,
      overwriteBecause: undefined,
      deprecatedBecause: undefined,
      approval: { yes: true, confirm: [], prompt: async () => 'no' },
      answerTimeout: minutes(5),
    },
    ports,
  );
  if (signal.aborted) return { kind: 'postponed', reason: 'This replica no longer leads.' };
  if (exitCode === 0) return { kind: 'finished' };
  if (exitCode === 2) return { kind: 'planned', plans };
  const lasting = faults.filter(({ code }) => !transientCodes.has(code));
  if (lasting.length > 0) return { kind: 'failed', faults: lasting };
  if (yielded !== undefined) return { kind: 'yielded', reason: yielded };
  return { kind: 'postponed', reason: `${faults[0]?.title ?? 'The run was interrupted'}.` };
}
