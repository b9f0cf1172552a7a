import type { Clock, Files } from '../../core/ports.ts';

/** What somebody tells a rack's runs from another terminal. A reason is what the others are shown. */
export type Order =
  | { readonly order: 'pause'; readonly reason?: string }
  | { readonly order: 'resume' }
  | { readonly order: 'abort' }
  | { readonly order: 'lock'; readonly machine: string; readonly reason: string }
  | { readonly order: 'unlock'; readonly machine: string };

/** With the time at which it was given, ISO 8601. */
export type GivenOrder = Order & { readonly at: string };

/** What is in force: it holds for each run on this rack, also for those that begin later. */
export interface StandingOrders {
  /** Why nothing new may begin. */
  readonly paused?: string;
  /** Machines that no operation touches, by name, with the reason. */
  readonly locked: ReadonlyMap<string, string>;
}

const pathIn = (stateDirectory: string): string => `${stateDirectory}/orders.jsonl`;

/** Adds an order to those of a rack. Whoever is at work keeps the journal for himself, and two may give orders at once: this file is only ever added to. */
export async function giveOrder(
  stateDirectory: string,
  order: Order,
  { files, clock }: { readonly files: Pick<Files, 'appendDurably'>; readonly clock: Pick<Clock, 'now'> },
): Promise<void> {
  // A crash may have left half a line before it.
  await files.appendDurably(
    pathIn(stateDirectory),
    `\n${JSON.stringify({ at: clock.now().toISOString(), ...order })}\n`,
  );
}

/** All orders that were ever given, oldest first. */
export async function readOrders(
  stateDirectory: string,
  files: Pick<Files, 'readText'>,
): Promise<readonly GivenOrder[]> {
  const text = (await files.readText(pathIn(stateDirectory))) ?? '';
  return text.split('\n').flatMap((line) => {
    try {
      return line === '' ? [] : [JSON.parse(line) as GivenOrder];
    } catch {
      return [];
    }
  });
}

export function standingOrders(orders: readonly GivenOrder[]): StandingOrders {
  let paused: string | undefined;
  const locked = new Map<string, string>();
  for (const one of orders) {
    if (one.order === 'pause') paused = one.reason ?? 'somebody wants it so';
    // An `abort` does not lift the pause: the run would begin something before it has left.
    if (one.order === 'resume') paused = undefined;
    if (one.order === 'lock') locked.set(one.machine, one.reason);
    if (one.order === 'unlock') locked.delete(one.machine);
  }
  return { ...(paused === undefined ? {} : { paused }), locked };
}
