import type { StorageReading } from '../../cluster/index.ts';
import type { StorageSample } from '../disruption/volumes/evaluate-node-downtime.ts';
import type { StorageLine } from './storage-report.ts';

type Named = Pick<StorageLine, 'kind' | 'name' | 'node'>;

/** Bytes until a pool is full or a syncing replica is complete; `undefined` for any other line. */
function bytesToFill({ kind, name, node }: Named, { pools, replicas }: StorageReading): number | undefined {
  if (kind === 'pool') return pools.find((one) => one.name === name && one.node === node)?.freeBytes;
  const replica = kind === 'volume' ? replicas.find((one) => one.resource === name && one.node === node) : undefined;
  // The percentage comes from the disk state, because LINSTOR's `done_percentage` was observed to lag.
  const [, percent] = /^SyncTarget\(([\d.]+)%\)$/.exec(replica?.volumes[0]?.diskState ?? '') ?? [];
  return percent === undefined || replica?.sizeBytes === undefined
    ? undefined
    : replica.sizeBytes * (1 - Number(percent) / 100);
}

/** Computes the fill rate between two samples and the time remaining at that rate. */
export function fillRate(
  line: Named,
  first: StorageSample,
  last: StorageSample,
): Pick<StorageLine, 'bytesPerSecond' | 'secondsLeft'> {
  const [before, now] = [bytesToFill(line, first.reading), bytesToFill(line, last.reading)];
  if (before === undefined || now === undefined) return {};
  if (now >= before) return { bytesPerSecond: 0 };
  const rate = ((before - now) * 1000) / (last.at - first.at);
  return { bytesPerSecond: Math.ceil(rate), secondsLeft: Math.ceil(now / rate) };
}
