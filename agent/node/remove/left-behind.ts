import { type KubeClient, readLocalVolumes, readLoneSnapshots, readStorage } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { type Gate, stop, wait } from '../../../core/plan/gate.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { resourcesOn } from '../../disruption/volumes/judge-going-down.ts';

export const leftBehind = defineFault<{ name: string; reasons: readonly string[] }>('agent/data-left-behind', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `${name} would take data with it: ${reasons.join('; ')}`,
  state: () => 'None of its disks was touched.',
  remedy: ({ name }) =>
    `Nobody moves a local volume or a snapshot: kubectl cordon ${name}, have its data made anew elsewhere, and delete it. Then run the same command again, which moves all other copies.`,
});

/** A sentence for each snapshot that would go with a node. */
export const snapshotsAtStake = async (client: KubeClient, name: string, signal: AbortSignal) =>
  (await readLoneSnapshots(client, name, signal)).map((one) => `the snapshot ${one} has its only copy there`);

/** What no evacuation takes off a node, a sentence each. */
export const readUnmovable = async (
  client: KubeClient,
  name: string,
  signal: AbortSignal,
): Promise<readonly string[]> => [
  ...(await readLocalVolumes(client, name, signal)).map((one) => `${one} is a local volume, which nobody copies`),
  ...(await snapshotsAtStake(client, name, signal)),
];

/**
 * The gate of a reset, for a machine that does not come back: that its copies are current elsewhere is not enough. LINSTOR may have
 * been silent when the removal began, or have put a new volume there since.
 */
export const afterEvacuation = (name: string, kube: UseKube, copies: Gate): Gate => ({
  ...copies,
  title: 'No volume is left on the machine',
  async check(found, signal) {
    const [reading, unmovable] = await kube((client) =>
      Promise.all([readStorage(client, signal), readUnmovable(client, name, signal)]),
    );
    if (reading?.nodes.length === 0) return wait('LINSTOR tells of no node');
    const parts = reading === undefined ? [] : resourcesOn(reading, name);
    const reasons = [...unmovable, ...parts.map(([resource]) => `${resource} has not moved off`)];
    return reasons.length > 0 ? stop(leftBehind({ name, reasons })) : copies.check(found, signal);
  },
});
