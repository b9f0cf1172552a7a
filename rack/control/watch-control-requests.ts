import type { Emit } from '../../core/event.ts';
import type { Journal } from '../../core/journal/journal.ts';
import type { Clock, Files } from '../../core/ports.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import {
  type ControlState,
  controlStateOf,
  type IssuedControlRequest,
  readControlRequests,
} from './control-requests.ts';

const pollInterval: Millis = seconds(1);

export interface WatchControlOptions {
  readonly stateDirectory: string;
  readonly files: Pick<Files, 'readText'>;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly journal: Pick<Journal, 'entries' | 'append'>;
  readonly emit: Emit;
  /** Interrupts the run, like Ctrl-C. */
  readonly leave: () => void;
}

/** The control requests that apply to a run. */
export interface ControlWatch {
  /** The control state as of the last poll, up to a second old. */
  readonly standing: () => ControlState;
  /** The control state read right now. Use it before starting anything. */
  readonly now: () => Promise<ControlState>;
  /** Stops polling. */
  readonly close: () => Promise<void>;
}

/**
 * Polls for control requests, and journals and emits each one once. Requests issued while no run was active are
 * journalled too, but only an `abort` issued during this run interrupts it.
 */
export async function watchControlRequests({
  stateDirectory,
  files,
  clock,
  journal,
  emit,
  leave,
}: WatchControlOptions): Promise<ControlWatch> {
  const ended = new AbortController();
  const keyOf = ({ at, order }: Pick<IssuedControlRequest, 'at' | 'order'>) => `${at} ${order}`;
  const noted = new Set(
    journal.entries.flatMap(({ record }) => (record.type === 'order.given' ? [keyOf(record)] : [])),
  );
  let standing: ControlState = controlStateOf([]);
  /** Returns the requests that were not in the journal yet. */
  const poll = async (): Promise<readonly IssuedControlRequest[]> => {
    const requests = await readControlRequests(stateDirectory, files);
    standing = controlStateOf(requests);
    const fresh = requests.filter((one) => !noted.has(keyOf(one)));
    for (const one of fresh) {
      noted.add(keyOf(one));
      await journal.append({ type: 'order.given', ...one });
    }
    return fresh;
  };
  const follow = async () => {
    while (!ended.signal.aborted) {
      await clock.sleep(pollInterval, ended.signal);
      // Errors can be ignored here: a journal that cannot be written fails the run anyway.
      for (const { at: _, ...order } of await poll().catch(() => [])) {
        emit({ type: 'order.given', ...order });
        if (order.order === 'abort') leave();
      }
    }
  };

  await poll();
  const { paused, locked } = standing;
  if (paused !== undefined) emit({ type: 'order.given', order: 'pause', reason: paused });
  for (const [machine, reason] of locked) emit({ type: 'order.given', order: 'lock', machine, reason });
  const following = follow();
  return {
    standing: () => standing,
    now: async () => controlStateOf(await readControlRequests(stateDirectory, files)),
    async close() {
      ended.abort();
      await following;
    },
  };
}
