import type { Emit } from '../../core/event.ts';
import type { Journal } from '../../core/journal/journal.ts';
import type { Clock, Files } from '../../core/ports.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { type GivenOrder, readOrders, type StandingOrders, standingOrders } from './orders.ts';

const lookEvery: Millis = seconds(1);

export interface FollowOrders {
  readonly stateDirectory: string;
  readonly files: Pick<Files, 'readText'>;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly journal: Pick<Journal, 'entries' | 'append'>;
  readonly emit: Emit;
  /** Ends the run as Ctrl-C does. */
  readonly leave: () => void;
}

/** The orders that a run follows. */
export interface Orders {
  /** Those that are in force, as of a second ago. */
  readonly standing: () => StandingOrders;
  /** Those that are in force at this moment: for whoever is about to begin something. */
  readonly now: () => Promise<StandingOrders>;
  /** Resolves when no order is followed any more. */
  readonly close: () => Promise<void>;
}

/**
 * Keeps each order in the journal and tells it on all faces, once, also one that was given while nobody was at work. Only an
 * `abort` that comes while the run is there ends it.
 */
export async function followOrders({
  stateDirectory,
  files,
  clock,
  journal,
  emit,
  leave,
}: FollowOrders): Promise<Orders> {
  const ended = new AbortController();
  const keyOf = ({ at, order }: Pick<GivenOrder, 'at' | 'order'>) => `${at} ${order}`;
  const noted = new Set(
    journal.entries.flatMap(({ record }) => (record.type === 'order.given' ? [keyOf(record)] : [])),
  );
  let standing: StandingOrders = standingOrders([]);
  /** Gives those that were not in the journal yet. */
  const look = async (): Promise<readonly GivenOrder[]> => {
    const orders = await readOrders(stateDirectory, files);
    standing = standingOrders(orders);
    const fresh = orders.filter((one) => !noted.has(keyOf(one)));
    for (const one of fresh) {
      noted.add(keyOf(one));
      await journal.append({ type: 'order.given', ...one });
    }
    return fresh;
  };
  const follow = async () => {
    while (!ended.signal.aborted) {
      await clock.sleep(lookEvery, ended.signal);
      // A journal that takes no record ends the run by itself.
      for (const { at: _, ...order } of await look().catch(() => [])) {
        emit({ type: 'order.given', ...order });
        if (order.order === 'abort') leave();
      }
    }
  };

  await look();
  const { paused, locked } = standing;
  if (paused !== undefined) emit({ type: 'order.given', order: 'pause', reason: paused });
  for (const [machine, reason] of locked) emit({ type: 'order.given', order: 'lock', machine, reason });
  const following = follow();
  return {
    standing: () => standing,
    now: async () => standingOrders(await readOrders(stateDirectory, files)),
    async close() {
      ended.abort();
      await following;
    },
  };
}
