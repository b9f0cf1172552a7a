import { Journal } from '../../../core/journal/journal.ts';
import type { World } from '../world.ts';
import { lockRack } from './lock-rack.ts';

/**
 * Opens a rack's journal under the rack lock. Throws `platform/held-by-another` if another process holds it. With
 * `readOnly` nothing is written, but the lock is still taken.
 */
export async function withJournal<Result>(
  { stateDirectory, readOnly = false }: { readonly stateDirectory: string; readonly readOnly?: boolean },
  world: World,
  work: (journal: Journal) => Promise<Result>,
): Promise<Result> {
  const lock = await lockRack(stateDirectory, world);
  try {
    return await work(
      await Journal.open(`${stateDirectory}/journal.jsonl`, {
        ...world,
        writer: lock.writer,
        readOnly,
      }),
    );
  } finally {
    await lock.release();
  }
}
