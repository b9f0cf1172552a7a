import { z } from 'zod';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';
import type { TalosClient } from '../../../talos/index.ts';

/** etcd logs this for each WAL sync that takes over a second (server/storage/wal/wal.go). It expects about 10 ms. */
const warning = z.object({ msg: z.literal('slow fdatasync'), ts: z.string(), took: z.string() });
const recent: Millis = minutes(10);

/** Returns the duration of each slow fdatasync that etcd logged in the ten minutes before `now`. */
export async function readSlowSyncs(
  client: Pick<TalosClient, 'logs'>,
  now: number,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const log = Buffer.concat(await Array.fromAsync(client.logs({ service: 'etcd', lastLines: 2000 }, { signal })));
  return log
    .toString()
    .split('\n')
    .flatMap((line) => {
      const warning = parseWarning(line);
      return warning !== undefined && now - (parseTimestamp(warning.ts) ?? 0) < recent ? [warning.took] : [];
    });
}

function parseWarning(line: string) {
  try {
    return warning.safeParse(JSON.parse(line)).data;
  } catch {
    return undefined;
  }
}
