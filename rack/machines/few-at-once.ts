/**
 * Limits concurrent requests and queues the rest in order. Querying a thousand machines at once would hold a thousand
 * responses in memory, and the last would time out while the first are processed.
 */
export function fewAtOnce(most = 16): <T>(ask: () => Promise<T>) => Promise<T> {
  const waiting: (() => void)[] = [];
  let wanted = 0;
  return async (ask) => {
    if (++wanted > most) await new Promise<void>((go) => waiting.push(go));
    try {
      return await ask();
    } finally {
      wanted -= 1;
      waiting.shift()?.();
    }
  };
}
