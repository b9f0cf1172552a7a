import { markStuckPrimaries, readStorage, type StorageReading } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { fillRate } from './fill-rate.ts';
import { type StorageLine, storageReport } from './storage-report.ts';

export const noLinstor = defineFault<{ rack: string }>('agent/no-linstor', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `LINSTOR is not installed in cluster ${rack}, or has no satellites`,
  state: () => 'The state of its volumes is unknown.',
  remedy: () => 'Check that Flux has installed Piraeus: kubectl get linstorclusters, and kubectl get pods -A.',
});

/** Options for a second sample. It is taken after `over`; without `over`, only while a replica is syncing. */
export interface SecondSample {
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
  readonly over?: Millis | undefined;
}

/**
 * Reads the storage report of a cluster. A second sample adds fill and resync rates. Faults: `agent/no-linstor` and
 * those of the Kubernetes API.
 */
export async function readStorageReport(
  rack: string,
  kube: UseKube,
  second?: SecondSample,
): Promise<readonly StorageLine[]> {
  const reading = await requireStorageReading(rack, kube);
  const lines = storageReport(reading);
  const span = second?.over ?? (lines.some(({ state }) => state.startsWith('SyncTarget')) ? seconds(10) : undefined);
  if (second === undefined || span === undefined) return lines;
  const first = { reading, at: second.clock.monotonic() };
  await second.clock.sleep(span);
  const last = { reading: await requireStorageReading(rack, kube), at: second.clock.monotonic() };
  return storageReport(last.reading).map((line) => ({ ...line, ...fillRate(line, first, last) }));
}

/**
 * Reads LINSTOR once. Throws `agent/no-linstor` if it has no nodes, because an empty result must not pass for a healthy
 * one.
 */
export async function requireStorageReading(
  rack: string,
  kube: UseKube,
  signal?: AbortSignal,
): Promise<StorageReading> {
  const reading = await kube((client) => readStorage(client, signal));
  if (reading === undefined || reading.nodes.length === 0) throw noLinstor({ rack });
  return kube((client) => markStuckPrimaries(client, reading, signal));
}
