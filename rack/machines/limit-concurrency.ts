/**
 * Limits concurrent requests and queues the rest in order. Querying a thousand machines at once would hold a thousand
 * responses in memory, and the last would time out while the first are processed.
 */
export function limitConcurrency(limit = 16): <T>(task: () => Promise<T>) => Promise<T> {
  const waiting: (() => void)[] = [];
  let wanted = 0;
  return async (task) => {
    if (++wanted > limit) await new Promise<void>((go) => waiting.push(go));
    try {
      return await task();
    } finally {
      wanted -= 1;
      waiting.shift()?.();
    }
  };
}
