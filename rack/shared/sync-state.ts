import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Journal } from '../../core/journal/journal.ts';
import type { Clock, Files } from '../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import type { ClusterLock } from '../access/cluster-lock.ts';
import { issueControlRequest } from '../control/control-requests.ts';
import type { ControlWatch } from '../control/watch-control-requests.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import { syncControl } from './shared-control.ts';
import { SharedJournal } from './shared-journal.ts';
import { type StateStore, withoutSharedState } from './state-store.ts';

export const syncInterval: Millis = seconds(5);
/** For long runs without the cluster lock, such as the boot server's, which must learn of removed machines. */
const pullInterval: Millis = minutes(5);
/** After a failure, steps do not wait for Kubernetes for this long. */
const backoff: Millis = seconds(30);

export interface SyncOptions {
  readonly store: StateStore;
  readonly journal: Journal;
  readonly stateDirectory: string;
  /** The id of this run, which an `abort` from another computer names. */
  readonly run: string;
  readonly readOnly: boolean;
  /** No step starts until the cluster has recorded it. For a writer whose journal nobody else could fall back on. */
  readonly isSharingRequired?: boolean | undefined;
  readonly emit: Emit;
}

/** Keeps a run's journal and control requests in step with the cluster's copy. */
export interface StateSync {
  /** Makes a lock wait for the records of its previous holder. */
  guard(lock: ClusterLock): ClusterLock;
  /** Makes `now` read the requests of other computers too. */
  refresh(watch: ControlWatch): ControlWatch;
  /** Publishes what is left. Call it before the cluster lock is released. */
  close(): Promise<void>;
}

/**
 * Reads the shared state, then keeps exchanging it until `close`. The start of a step is published before its effect.
 * While Kubernetes is down the run goes on with its local state, which is published later.
 */
export async function syncState(
  { store, journal, stateDirectory, run, readOnly, isSharingRequired = false, emit }: SyncOptions,
  ports: { readonly files: Pick<Files, 'readText' | 'appendDurably'>; readonly clock: Clock },
): Promise<StateSync> {
  const { clock, files } = ports;
  const memory = rackMemory(journal);
  const shared = new SharedJournal(journal, store);
  const ended = new AbortController();
  let failedAt: Millis | undefined;
  let pulledAt: Millis | undefined;
  let wasAborted = false;
  let hasStarted = false;

  const tracked = async (exchange: Promise<void>) => {
    try {
      await exchange;
      failedAt = undefined;
    } catch (thrown) {
      failedAt = clock.monotonic();
      throw thrown;
    }
  };
  const pull = coalesced(async () => {
    await tracked(shared.pull());
    pulledAt = clock.monotonic();
  });
  const push = coalesced(async () => (readOnly ? undefined : tracked(shared.push())));
  const control = coalesced(async () => {
    const { abort } = await syncControl(store, { stateDirectory, readOnly }, files);
    if (abort !== run || wasAborted) return;
    wasAborted = true;
    await issueControlRequest(stateDirectory, { order: 'abort' }, ports);
  });
  const attempt = async (exchange: () => Promise<void>) => {
    if (isSharingRequired) return exchange();
    const isDown = failedAt !== undefined && clock.monotonic() - failedAt < backoff;
    if (memory.hasCluster() && !isDown) await tracked(exchange()).catch(withoutSharedState);
  };
  const keepSyncing = async () => {
    for (;;) {
      await clock.sleep(syncInterval, ended.signal);
      if (ended.signal.aborted) return;
      if (!memory.hasCluster()) continue;
      const isPullDue = pulledAt === undefined || clock.monotonic() - pulledAt >= pullInterval;
      // An error of the local files fails the run at its next record.
      await tracked(isPullDue ? pull().then(control) : control())
        .then(push)
        .catch(() => undefined);
    }
  };

  // An install that this journal started has no cluster to read from yet.
  if (memory.hasCluster() || memory.lastPlan() === undefined)
    await Promise.all([pull(), control()]).catch((thrown: unknown) => {
      if (isSharingRequired) throw thrown;
      withoutSharedState(thrown);
      if (!memory.hasCluster()) return;
      const reason = `The shared state could not be read, so this run starts from the journal, pauses and locks on this computer: ${faultFrom(thrown).message}`;
      emit({ type: 'plan.doubted', reason });
    });
  journal.afterAppend = async ({ type, isInferred }) => {
    if (type !== 'step.started' || isInferred) return;
    hasStarted = true;
    await attempt(push);
  };
  const syncing = readOnly ? undefined : keepSyncing();

  return {
    guard: (lock) => ({
      ...lock,
      step: {
        ...lock.step,
        async check(past, signal) {
          const verdict = await lock.step.check(past, signal);
          if (verdict.kind === 'done') await Promise.all([pull(), control()]);
          return verdict;
        },
      },
      gate: {
        ...lock.gate,
        async check(found, signal) {
          const verdict = await lock.gate.check(found, signal);
          // Kubernetes has just responded, so the step that follows is published before it starts.
          failedAt = undefined;
          return verdict;
        },
      },
    }),
    refresh: (watch) => ({
      ...watch,
      async now() {
        if (!readOnly) await attempt(control);
        return watch.now();
      },
    }),
    async close() {
      ended.abort();
      await syncing;
      // A run that started a step tries once more, even if Kubernetes was down a moment ago.
      if (hasStarted) failedAt = undefined;
      await attempt(push).catch(() => undefined);
    },
  };
}

/** Runs `work` one call at a time. Callers that arrive meanwhile share the next call, which sees their changes. */
function coalesced(work: () => Promise<void>): () => Promise<void> {
  let current: Promise<unknown> = Promise.resolve();
  let next: Promise<void> | undefined;
  return () => {
    if (next !== undefined) return next;
    const started = current.then(() => {
      next = undefined;
      return work();
    });
    next = started;
    current = started.catch(() => undefined);
    return started;
  };
}
