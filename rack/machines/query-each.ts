import pLimit from 'p-limit';
import { allWithProgress, type OnProgress } from '../../core/progress.ts';

/**
 * How many machines are queried at once. Querying a thousand would hold a thousand responses in memory, and the last
 * would time out while the first are processed.
 */
export const queryLimit = 64;

/** Queries each machine, `queryLimit` at a time. Start deadlines inside `query`, so that queueing does not count. */
export function queryEach<Machine, Result>(
  machines: readonly Machine[],
  query: (machine: Machine) => Promise<Result>,
  onProgress?: OnProgress,
): Promise<Result[]> {
  const limit = pLimit(queryLimit);
  return allWithProgress(
    machines.map((machine) => limit(query, machine)),
    onProgress,
  );
}
