import { faultFrom } from '../../core/fault.ts';
import type { Reading } from '../../ui/pages/index.ts';
import type { World } from '../session/world.ts';
import { type ReadRequest, readPart } from './data-sources.ts';

export interface Reader {
  /** Never rejects: an error is returned as the reading's `problem`. */
  read(question: ReadRequest): Promise<Reading<unknown>>;
  close(): Promise<void>;
}

/** Opens a reader in a worker thread, if available, so that processing a thousand machines does not block input. */
export async function openReader(world: World): Promise<Reader> {
  const thread = await world.openThread?.(new URL('reading-thread.js', import.meta.url));
  if (thread === undefined) return { read: (question) => readPart(question, world), close: async () => undefined };
  return {
    read: (question) =>
      thread.request(question).then(
        (reading) => reading as Reading<unknown>,
        (thrown: unknown) => ({ problem: faultFrom(thrown).message }),
      ),
    close: () => thread.close(),
  };
}
