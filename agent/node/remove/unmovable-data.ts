import { type KubeClient, readLocalVolumes, readLoneSnapshots, readStorage } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { type Gate, stop, wait } from '../../../core/plan/gate.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { resourcesOn } from '../../disruption/volumes/evaluate-node-downtime.ts';

export const dataLeftBehind = defineFault<{ name: string; reasons: readonly string[] }>('agent/data-left-behind', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `Removing ${name} would lose data: ${reasons.join('; ')}`,
  state: () => 'None of its disks was touched.',
  remedy: ({ name }) =>
    `Local volumes and snapshots cannot be moved automatically. Run kubectl cordon ${name}, recreate the data elsewhere and delete the original. Then run the same command again to move all other replicas.`,
});

/** Returns one reason for each snapshot that would be lost with the node. */
export const snapshotsAtRisk = async (client: KubeClient, name: string, signal: AbortSignal) =>
  (await readLoneSnapshots(client, name, signal)).map((one) => `snapshot ${one} has its only copy there`);

/** Returns one reason for each local volume or snapshot that an evacuation cannot move off the node. */
export const readUnmovable = async (
  client: KubeClient,
  name: string,
  signal: AbortSignal,
): Promise<readonly string[]> => [
  ...(await readLocalVolumes(client, name, signal)).map((one) => `${one} is a local volume and is not replicated`),
  ...(await snapshotsAtRisk(client, name, signal)),
];

/**
 * Tightens the reset's DRBD gate for a machine that will not return: no replica may remain on it, even if others are
 * UpToDate. LINSTOR may have been unreachable when the removal started, or may have placed a new volume there since.
 */
export const evacuatedGate = (name: string, kube: UseKube, copies: Gate): Gate => ({
  ...copies,
  title: 'No volumes remain on the machine',
  async check(found, signal) {
    const [reading, unmovable] = await kube((client) =>
      Promise.all([readStorage(client, signal), readUnmovable(client, name, signal)]),
    );
    if (reading?.nodes.length === 0) return wait('LINSTOR lists no nodes');
    const parts = reading === undefined ? [] : resourcesOn(reading, name);
    const reasons = [...unmovable, ...parts.map(([resource]) => `${resource} has not been evacuated`)];
    return reasons.length > 0 ? stop(dataLeftBehind({ name, reasons })) : copies.check(found, signal);
  },
});
