import type { Event, StampedEvent } from '../../core/event.ts';
import type { Clock, HostClock } from '../../core/ports.ts';
import type { Millis } from '../../core/values/millis.ts';
import { chunkName, heartbeatInterval, listRuns, runName, type SharedRun, sourceOf } from './shared-runs.ts';
import type { StateStore } from './state-store.ts';
import { syncInterval } from './sync-state.ts';

/** Events beyond this size move to an object of their own, so that each update stays small. */
const chunkBytes = 64 * 1024;
const retainedRuns = 3;

/** Boot traffic is left out: unknown machines can generate it without limit. */
const isShared = (event: Event) => /^(run|plan|step|order|check|trouble)\.|^file\.written$/.test(event.type);

interface RunTarget {
  readonly store: StateStore;
  readonly id: string;
  /** Whether there is a cluster to write to. */
  readonly hasCluster: () => boolean;
}

/** Publishes a run and its events in the cluster, from the approval of its plan on. Failures never affect the run. */
export class RunPublisher {
  readonly #stateDirectory: string;
  readonly #ports: { readonly clock: Clock; readonly host: HostClock };
  readonly #first: StampedEvent & { readonly command: string };
  readonly #events: StampedEvent[];
  readonly #ended = new AbortController();
  #target: RunTarget | undefined;
  #publishing: Promise<void> | undefined;
  #chunks = 0;
  #hasNews = true;
  #hasLock = false;
  #writtenAt: Millis | undefined;

  constructor(
    started: Extract<Event, { type: 'run.started' }>,
    stateDirectory: string,
    ports: { readonly clock: Clock; readonly host: HostClock },
  ) {
    this.#first = { ...started, at: ports.clock.now().toISOString() };
    this.#events = [this.#first];
    this.#stateDirectory = stateDirectory;
    this.#ports = ports;
  }

  connect(target: RunTarget): void {
    this.#target = target;
  }

  note(event: Event): void {
    if (!isShared(event) || event.type === 'plan.progress') return;
    this.#events.push({ ...event, at: this.#ports.clock.now().toISOString() });
    this.#hasNews = true;
    if (event.type === 'step.done' && event.step === 'claim-cluster') this.#hasLock = true;
    if (event.type === 'plan.approved' && this.#target !== undefined) this.#publishing ??= this.#publish(this.#target);
  }

  /** Publishes the remaining events. Never rejects. */
  async close(): Promise<void> {
    this.#ended.abort();
    await this.#publishing;
  }

  async #publish(target: RunTarget): Promise<void> {
    const { clock } = this.#ports;
    for (;;) {
      const isFinished = this.#ended.signal.aborted;
      const isDue = this.#hasNews || clock.monotonic() - (this.#writtenAt ?? 0) >= heartbeatInterval;
      if (target.hasCluster() && (isDue || isFinished))
        await this.#write(target, isFinished).catch(() => {
          this.#hasNews = true;
        });
      if (isFinished) return;
      await clock.sleep(syncInterval, this.#ended.signal);
    }
  }

  async #write({ store, id }: RunTarget, isFinished: boolean): Promise<void> {
    const { clock, host } = this.#ports;
    this.#hasNews = false;
    for (let count = fullChunk(this.#events); count > 0; count = fullChunk(this.#events)) {
      await store.put('events', chunkName(id, this.#chunks), this.#events.slice(0, count));
      this.#events.splice(0, count);
      this.#chunks += 1;
    }
    const run: SharedRun = {
      id,
      host: host.name ?? 'unknown host',
      source: sourceOf(host, this.#stateDirectory),
      process: await host.processes?.own(),
      command: this.#first.command,
      startedAt: this.#first.at,
      renewedAt: clock.now().toISOString(),
      isFinished,
      hasLock: this.#hasLock,
      chunks: this.#chunks,
      events: this.#events,
    };
    await store.put('run', runName(id), run);
    const isFirst = this.#writtenAt === undefined;
    this.#writtenAt = clock.monotonic();
    if (isFirst) await pruneRuns(store, id);
  }
}

/** The number of leading events that fill a chunk; 0 if all of them do not. */
function fullChunk(events: readonly StampedEvent[]): number {
  let bytes = 0;
  return events.findIndex((event) => (bytes += JSON.stringify(event).length) > chunkBytes) + 1;
}

/** Deletes all but the runs that were written last, which include any that is still active. */
async function pruneRuns(store: StateStore, own: string): Promise<void> {
  const others = (await listRuns(store)).filter(({ id }) => id !== own);
  for (const { id, chunks } of others.sort((a, b) => (a.renewedAt < b.renewedAt ? 1 : -1)).slice(retainedRuns)) {
    // A killed run may have written one more chunk than it counted.
    for (let index = 0; index <= chunks; index += 1) await store.remove(chunkName(id, index));
    await store.remove(runName(id));
  }
}
