import { readStorage, type StorageReading } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { fillingPace } from './filling-pace.ts';
import { type StorageLine, storageReport } from './storage-report.ts';

export const noLinstor = defineFault<{ rack: string }>('agent/no-linstor', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `No LINSTOR that knows a node is in the cluster of ${rack}`,
  state: () => 'So nothing can be said of its volumes.',
  remedy: () => 'See whether Flux has installed Piraeus: kubectl get linstorclusters, and kubectl get pods -A.',
});

/** A second look: `over` so long, or else only while a copy is being filled. */
export interface SecondLook {
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
  readonly over?: Millis | undefined;
}

/** The volumes of a cluster, and with a second look how fast things fill. Faults: `agent/no-linstor`, and those of the Kubernetes API. */
export async function readStorageReport(
  rack: string,
  kube: UseKube,
  second?: SecondLook,
): Promise<readonly StorageLine[]> {
  const reading = await readKnownStorage(rack, kube);
  const lines = storageReport(reading);
  const span = second?.over ?? (lines.some(({ state }) => state.startsWith('SyncTarget')) ? seconds(10) : undefined);
  if (second === undefined || span === undefined) return lines;
  const first = { reading, at: second.clock.monotonic() };
  await second.clock.sleep(span);
  const last = { reading: await readKnownStorage(rack, kube), at: second.clock.monotonic() };
  return storageReport(last.reading).map((line) => ({ ...line, ...fillingPace(line, first, last) }));
}

/** One look. Fault `agent/no-linstor`: a list that nobody has filled yet is not the same as one without troubles. */
export async function readKnownStorage(rack: string, kube: UseKube, signal?: AbortSignal): Promise<StorageReading> {
  const reading = await kube((client) => readStorage(client, signal));
  if (reading === undefined || reading.nodes.length === 0) throw noLinstor({ rack });
  return reading;
}
