import { expect, it } from 'vitest';
import { readSlowSyncs } from './read-slow-syncs.ts';

it('counts slow syncs of the last ten minutes, wherever the log chunks are split', async () => {
  const line = (at: string, msg: string, took: string) =>
    JSON.stringify({ level: 'warn', ts: `2026-01-01T${at}:00.000123Z`, msg, took });
  const log = [
    'ync"}',
    line('09:49', 'slow fdatasync', '4s'),
    line('09:51', 'slow fdatasync', '1.2s'),
    line('09:52', 'apply request took too long', '2s'),
  ];
  async function* logs() {
    for (const letter of log.join('\n')) yield Buffer.from(letter);
  }
  expect(await readSlowSyncs({ logs }, Date.UTC(2026, 0, 1, 10), new AbortController().signal)).toEqual(['1.2s']);
});
