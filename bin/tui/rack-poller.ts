import type { StampedEvent } from '../../core/event.ts';
import { foldView, noFacts, type PageName, type PageState, type RackFacts } from '../../ui/pages/index.ts';
import type { World } from '../session/world.ts';
import { type DataPart, sources } from './data-sources.ts';
import { followKernel } from './follow-kernel.ts';
import { followRemoteRuns } from './follow-remote-runs.ts';
import { followRuns } from './follow-runs.ts';
import type { Reader } from './open-reader.ts';
import type { SelectedRack } from './select-rack.ts';

/** The data that each page needs besides the run's events. */
const partsByPage: Readonly<Partial<Record<PageName, readonly DataPart[]>>> = {
  racks: ['places', 'machines', 'racks'],
  machines: ['places', 'machines'],
  machine: ['machines', 'checks', 'gates', 'storage', 'boots', 'journal'],
  checks: ['checks', 'gates'],
  storage: ['storage'],
  platform: ['platform'],
  journal: ['journal'],
};

/**
 * Every page title shows the problem count, so checks are always polled, but this much less often when not on screen.
 */
const backgroundPollFactor = 3;

/** `isAwaited` is true if the page is waiting for this data, and false for an update to data already shown. */
type OnChange = (change: { readonly isAwaited: boolean }) => void;

/** Polls the selected rack's data as often as the current page needs it. Read-only. */
export class RackPoller {
  facts: RackFacts;
  readonly #world: World;
  readonly #reader: Reader;
  readonly #onChange: OnChange;
  #chosen: SelectedRack = {};
  #following = new AbortController();
  #kernel: { readonly machine: string; readonly following: AbortController } | undefined;
  /** Monotonic time of each part's last response. Infinity while a request is in flight. */
  readonly #answered = new Map<DataPart, number>();

  constructor(world: World, reader: Reader, fixed: Pick<RackFacts, 'interfaces' | 'isReadOnly'>, onChange: OnChange) {
    this.#world = world;
    this.#reader = reader;
    this.#onChange = onChange;
    this.facts = { ...noFacts, ...fixed };
  }

  /** Switches to another rack and discards the previous rack's data. */
  choose(chosen: SelectedRack): void {
    this.close();
    this.#following = new AbortController();
    this.#chosen = chosen;
    const { interfaces, isReadOnly } = this.facts;
    const { rack, rackFile, state } = chosen;
    this.facts = {
      ...noFacts,
      ...{ interfaces, isReadOnly },
      ...(rack === undefined ? {} : { rack }),
      ...(rackFile === undefined ? {} : { rackFile }),
      ...(state === undefined ? {} : { state }),
    };
    this.#onChange({ isAwaited: true });
    this.#answered.clear();
    // If the event log is unreadable, no run is shown and the other pages keep working.
    this.#follow(chosen, this.#following.signal).catch(() => undefined);
  }

  /** Starts a refresh of each part that this page shows and that is due. */
  follow({ page, machine }: Pick<PageState, 'page' | 'machine'>): void {
    if (machine !== this.#kernel?.machine) this.#followKernel(machine);
    const shown = partsByPage[page] ?? [];
    for (const part of new Set<DataPart>([...shown, 'checks'])) {
      const { every, everyByMachine = 0 } = sources[part];
      const machines = this.facts.places.value?.length ?? 0;
      const pause = Math.max(every, everyByMachine * machines) * (shown.includes(part) ? 1 : backgroundPollFactor);
      const answered = this.#answered.get(part);
      const age = answered === undefined ? Number.POSITIVE_INFINITY : this.#world.clock.monotonic() - answered;
      // Gates take a minute to evaluate. Clear old results so that they are not mistaken for current ones meanwhile.
      if (part === 'gates' && age > backgroundPollFactor * pause) this.#change({ gates: {} });
      if (age >= pause) void this.#ask(part);
    }
  }

  /** Marks all data as stale, so that it is refreshed the next time it is shown. */
  invalidateAll(): void {
    for (const [part, at] of this.#answered) if (Number.isFinite(at)) this.#answered.delete(part);
  }

  close(): void {
    this.#following.abort();
    this.#followKernel(undefined);
  }

  #followKernel(machine: string | undefined): void {
    this.#kernel?.following.abort();
    this.#kernel = machine === undefined ? undefined : { machine, following: new AbortController() };
    this.#change({ kernel: {} });
    const { rackFile, state } = this.#chosen;
    // An unknown machine is identified by its MAC address, and there are no credentials for reading its log.
    if (this.#kernel === undefined || machine === undefined || rackFile === undefined || machine.includes(':')) return;
    const { signal } = this.#kernel.following;
    const options = { follow: true, tail: -1, signal, ...(state === undefined ? {} : { state }) };
    const read = async (onLine: (line: string) => void) => {
      const { readLog } = await import('../actions/inspect/logs.ts');
      await readLog(machine, rackFile, { ...options, onLine }, this.#world);
    };
    void followKernel(read, (kernel) => this.#change({ kernel }), this.#world.clock, signal);
  }

  async #ask(part: DataPart): Promise<void> {
    const chosen = this.#chosen;
    this.#answered.set(part, Number.POSITIVE_INFINITY);
    const { isRackBusy, [part]: before } = this.facts;
    const isFirst = before.value === undefined;
    const reading = await this.#reader.read({ part, chosen, isRackBusy, isFirst });
    if (chosen !== this.#chosen) return;
    this.#answered.set(part, this.#world.clock.monotonic());
    this.#change({ [part]: reading.problem === undefined ? reading : { ...before, ...reading } }, isFirst);
  }

  async #follow(chosen: SelectedRack, signal: AbortSignal): Promise<void> {
    const { stateDirectory } = chosen;
    if (stateDirectory === undefined) return;
    let isRemoteActive = false;
    const isAlive = async () => {
      const isLocal = (await this.#world.writerOf(stateDirectory)) !== undefined;
      const isRackBusy = isLocal || isRemoteActive;
      if (isRackBusy !== this.facts.isRackBusy && !signal.aborted) this.#change({ isRackBusy });
      return isLocal;
    };
    const onActive = (isActive: boolean) => {
      isRemoteActive = isActive;
    };
    let endedAt = '';
    /** The source of the run on screen: the one whose run started last. */
    let shown: unknown;
    const show = async (events: AsyncIterable<StampedEvent>) => {
      for await (const event of events) {
        if (signal.aborted) return;
        if (event.type === 'run.started' || shown === undefined) shown = events;
        if (shown !== events) continue;
        this.#change({ run: foldView(this.facts.run, event) }, false);
        if (event.type !== 'run.finished' || event.at === endedAt) continue;
        endedAt = event.at;
        this.invalidateAll();
      }
    };
    await Promise.all([
      show(followRuns(stateDirectory, this.#world, isAlive, signal)),
      show(followRemoteRuns(chosen, this.#world, onActive, signal)),
    ]);
  }

  #change(next: Partial<RackFacts>, isAwaited = true): void {
    this.facts = { ...this.facts, ...next };
    this.#onChange({ isAwaited });
  }
}
