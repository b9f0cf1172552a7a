import { type FaultView, faultFrom } from '../../../core/fault.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { formatTimeOfDay, isInWindow, withDaysAndZone } from '../../../core/values/time-window.ts';
import { type AgentRack, type UpgradeResult, windowOf } from './agent-upgrade.ts';
import type { Operation, OperationResource, OperationStatus } from './operation-resource.ts';
import { summarizePlans } from './plan-summary.ts';

export interface DesiredRack {
  readonly rack: AgentRack;
  /** Changes whenever the Rack's spec does. */
  readonly digest: string;
}

export interface ReconcilerDeps {
  readonly operation: OperationResource;
  readonly clock: Pick<Clock, 'now' | 'monotonic'>;
  /** Throws an operator fault if the Rack is invalid. */
  readonly load: () => Promise<DesiredRack>;
  /** The holder of the cluster lock, if it is being renewed. */
  readonly otherRun: () => Promise<string | undefined>;
  readonly pausedFor: () => Promise<string | undefined>;
  readonly plan: (desired: DesiredRack, retry: readonly string[]) => Promise<UpgradeResult>;
  readonly execute: (
    desired: DesiredRack,
    retry: readonly string[],
    consumeRetry: (step: string) => Promise<void>,
  ) => Promise<UpgradeResult>;
}

/** Planning reads every machine, so without a change of the Rack or of the drift it is rare. */
const replanInterval: Millis = minutes(6 * 60);
const blockedInterval: Millis = minutes(5);

/** Moves the Operation towards the Rack. It keeps nothing that a new leader would need: that is in the Operation. */
export class Reconciler {
  readonly #deps: ReconcilerDeps;
  #planned: { readonly digest: string; readonly at: Millis } | undefined;
  /** The outcome of a run, until it is stored. A failure must not be forgotten because the API was down. */
  #unsaved: OperationStatus | undefined;

  constructor(deps: ReconcilerDeps) {
    this.#deps = deps;
  }

  /** Makes the next round plan again, because the machines have changed. */
  invalidate(): void {
    this.#planned = undefined;
  }

  /** Does what is due, which may be a whole upgrade. Throws the faults of the Kubernetes client. */
  async reconcile(): Promise<'hand-over' | undefined> {
    const { operation, load, otherRun } = this.#deps;
    if (this.#unsaved !== undefined) await this.#save(this.#unsaved);
    const { status: stored, requests } = await operation.read();
    if (requests.suspend !== undefined) {
      await operation.write(failed({}, `Suspended: ${requests.suspend}.`, requests));
      await operation.clear('approve');
      await operation.clear('suspend');
      return undefined;
    }
    let status = stored;
    if (status?.phase === 'Failed' && (requests.retry ?? '') !== status.handledRetry && requests.retry !== undefined) {
      const { handledRetry: _, ...rest } = status;
      status = { ...rest, phase: 'Waiting', message: 'A retry was requested.' };
      await operation.write(status);
      this.invalidate();
    }
    const desired = await load().catch(async (thrown: unknown) => {
      const fault = faultFrom(thrown);
      if (fault.kind === 'environment') throw fault;
      const places = fault.places.map(({ path }) => path).join(', ');
      const message = `${fault.message}${places === '' ? '' : ` (${places})`}.`;
      if (status?.phase !== 'Failed') await operation.write({ ...status, phase: 'Blocked', message });
      this.invalidate();
    });
    if (desired === undefined) return undefined;
    if (desired.rack.rackFile.spec.clusterAgent?.level !== 'manage') {
      if (status?.phase !== 'Failed')
        await operation.write({ phase: 'Watching', message: 'At level watch the agent changes nothing.' });
      return undefined;
    }
    if ((await otherRun()) !== undefined) {
      this.invalidate();
      return undefined;
    }
    if (status?.phase === 'Failed') await this.#clearIfFinishedElsewhere(desired, status);
    else {
      const isResumed = status?.isApproved === true && status.desiredState === desired.digest;
      const approved = isResumed ? status : await this.#planAndApprove(desired, status, requests);
      if (approved !== undefined) return this.#execute(desired, approved);
    }
    return undefined;
  }

  #isPlanDue({ digest }: DesiredRack, interval: Millis): boolean {
    return this.#planned?.digest !== digest || this.#deps.clock.monotonic() - this.#planned.at >= interval;
  }

  async #plan(desired: DesiredRack, retry: readonly string[] = []): Promise<UpgradeResult> {
    this.#planned = { digest: desired.digest, at: this.#deps.clock.monotonic() };
    const result = await this.#deps.plan(desired, retry);
    if (result.kind === 'postponed') this.invalidate();
    return result;
  }

  /** A failure ends without a retry only if a person has finished the work, as with the command line. */
  async #clearIfFinishedElsewhere(desired: DesiredRack, status: OperationStatus): Promise<void> {
    // After a restore, the Rack may be as old as the backup, so that agreeing with it proves nothing.
    if (status.desiredState === undefined || !this.#isPlanDue(desired, replanInterval)) return;
    if ((await this.#plan(desired)).kind === 'finished') await this.#save(upToDate(desired));
  }

  /** Returns the status of a plan that may run. */
  async #planAndApprove(
    desired: DesiredRack,
    status: OperationStatus | undefined,
    { approve }: Operation['requests'],
  ): Promise<OperationStatus | undefined> {
    // An approval counts only for a plan that is made after it, so the hash is checked against the machines as they are.
    const isOffered = status?.phase === 'AwaitingApproval' && approve === status.planHash;
    const interval = status?.phase === 'Blocked' ? blockedInterval : replanInterval;
    if (status !== undefined && !isOffered && !this.#isPlanDue(desired, interval)) return undefined;
    const { retrySteps = [] } = status ?? {};
    const result = await this.#plan(desired, retrySteps);
    const kept = { desiredState: desired.digest, ...(retrySteps.length > 0 && { retrySteps }) };
    if (result.kind === 'finished') await this.#save(upToDate(desired));
    if (result.kind === 'failed') await this.#save({ ...kept, phase: 'Blocked', message: describe(result.faults) });
    if (result.kind === 'postponed') await this.#save({ ...kept, phase: 'Waiting', message: result.reason });
    if (result.kind !== 'planned') return undefined;
    const plan = { ...kept, ...summarizePlans(desired.digest, result.plans) };
    const isAutomatic = desired.rack.rackFile.spec.clusterAgent?.approval === 'automatic';
    if (isAutomatic || approve === plan.planHash) return { ...plan, phase: 'Waiting', message: '', isApproved: true };
    await this.#save({ ...plan, phase: 'AwaitingApproval', message: `Plan ${plan.planHash} needs approval.` });
    return undefined;
  }

  async #execute(desired: DesiredRack, approved: OperationStatus): Promise<'hand-over' | undefined> {
    const { operation, execute } = this.#deps;
    // A run that did not end at a safe point may have left a machine down, which is finished at any time.
    const reason = approved.phase === 'Running' ? undefined : await this.#reasonToWait(desired);
    if (reason !== undefined) {
      await operation.write({ ...approved, phase: 'Waiting', message: reason });
      return undefined;
    }
    let status: OperationStatus = { ...approved, phase: 'Running', message: 'Follow it with rackwright watch.' };
    await operation.write(status);
    const result = await execute(desired, approved.retrySteps ?? [], async (step) => {
      const consumed = { ...status, retrySteps: status.retrySteps?.filter((one) => one !== step) ?? [] };
      await operation.write(consumed);
      status = consumed;
    });
    const end = (message: string, more: Partial<OperationStatus> = {}) =>
      this.#save({ ...status, ...more, phase: 'Failed', message });
    if (result.kind === 'finished') await this.#save(upToDate(desired));
    if (result.kind === 'failed')
      await end(describe(result.faults), {
        retrySteps: [...new Set(result.faults.flatMap(({ retry }) => retry ?? []))],
      });
    if (result.kind === 'postponed') await operation.write({ ...status, message: result.reason });
    if (result.kind !== 'yielded') return undefined;
    if (result.reason === 'aborted') await end('Stopped by rackwright abort.');
    else if (result.reason !== 'own-node')
      await this.#save({ ...status, phase: 'Waiting', message: 'Stopped between two machines.' });
    else {
      await operation.write({
        ...status,
        message: "Waiting for the other replica, which must upgrade the leader's node.",
      });
      return 'hand-over';
    }
    return undefined;
  }

  async #reasonToWait({ rack }: DesiredRack): Promise<string | undefined> {
    const window = windowOf(rack);
    if (window !== undefined && !isInWindow(window, this.#deps.clock.now()))
      return `The maintenance window opens at ${withDaysAndZone(window, formatTimeOfDay(window.from))}.`;
    const paused = await this.#deps.pausedFor();
    return paused === undefined ? undefined : `Operations are paused: ${paused}.`;
  }

  async #save(status: OperationStatus): Promise<void> {
    const { operation } = this.#deps;
    this.#unsaved = status;
    const { requests } = await operation.read();
    // An approval must not apply to a later plan that happens to have the same hash.
    if (status.phase === 'UpToDate' && requests.approve !== undefined) await operation.clear('approve');
    await operation.write(status.phase === 'Failed' ? failed(status, status.message, requests) : status);
    this.#unsaved = undefined;
  }
}

const upToDate = ({ digest }: DesiredRack): OperationStatus => ({
  phase: 'UpToDate',
  message: 'The machines match the Rack.',
  desiredState: digest,
});

/** A retry that was requested before the failure does not count. */
const failed = (
  status: Partial<OperationStatus>,
  message: string,
  { retry = '' }: Operation['requests'],
): OperationStatus => ({
  ...status,
  phase: 'Failed',
  message,
  handledRetry: retry,
});

const describe = (faults: readonly FaultView[]): string =>
  faults
    .slice(0, 3)
    .map(({ code, title }) => `${title} (${code}).`)
    .join(' ')
    .slice(0, 2000);
