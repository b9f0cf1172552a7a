import { z } from 'zod';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';
import type { TalosClient } from '../../../talos/index.ts';

/** etcd says so of each write to its log that takes more than a second (server/storage/wal/wal.go); it wants 10 ms. */
const warning = z.object({ msg: z.literal('slow fdatasync'), ts: z.string(), took: z.string() });
const recent: Millis = minutes(10);

/** For how long etcd has waited for its disk, each time that was too long in the ten minutes before `now`. */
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
      const said = parseWarning(line);
      return said !== undefined && now - (parseTimestamp(said.ts) ?? 0) < recent ? [said.took] : [];
    });
}

function parseWarning(line: string) {
  try {
    return warning.safeParse(JSON.parse(line)).data;
  } catch {
    return undefined;
  }
}
