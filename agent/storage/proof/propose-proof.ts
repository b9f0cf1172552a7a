import { findVolumeClass, readStorage } from '../../../cluster/index.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { type MachinePool, stepIdOf } from '../pools/machine-pool.ts';
import { findLocalClass } from './find-local-class.ts';
import { areVolumesProven, proveVolumes } from './prove-volumes.ts';

type Rack = Pick<OpenRack, 'cluster' | 'journal' | 'options'>;

interface Pools {
  /** Those that this plan makes, and those that were there. */
  readonly fresh: readonly MachinePool[];
  readonly pooled: readonly MachinePool[];
  /** Other steps that come before. */
  readonly after: readonly string[];
}

/** A volume is tried in the pools of each name, and again when there are more of them. None where no volume can be had yet, which is told. */
export async function proposeProof(rack: Rack, { fresh, pooled, after }: Pools): Promise<Plan> {
  const proofs = [...new Set([...fresh, ...pooled].map(({ pool }) => pool.name))].map((name) => {
    const isOfIt = ({ pool }: MachinePool) => pool.name === name;
    return proofOf(rack, name, { fresh: fresh.filter(isOfIt), pooled: pooled.filter(isOfIt), after });
  });
  return (await Promise.all(proofs)).flat();
}

async function proofOf(
  { cluster: { kube }, journal, options }: Rack,
  pool: string,
  { fresh, pooled, after }: Pools,
): Promise<Plan> {
  const findClass = options.rackFile.spec.storage?.driver === 'local' ? findLocalClass : findVolumeClass;
  const [reading, volumeClass] = await kube((client) => Promise.all([readStorage(client), findClass(client, pool)]));
  const others = reading?.pools.filter(({ name, totalBytes = 0 }) => name === pool && totalBytes > 0) ?? [];
  const nodes = [
    ...new Set([...[...fresh, ...pooled].map(({ entry }) => entry.name), ...others.map(({ node }) => node)]),
  ];
  if (fresh.length + after.length === 0 && areVolumesProven(journal, pool, nodes)) return [];
  if (volumeClass !== undefined && volumeClass.copies <= nodes.length)
    return proveVolumes({
      kube,
      pool,
      volumeClass,
      nodes,
      after: [...after, ...fresh.map((one) => stepIdOf('pool', one))],
    });
  const why =
    volumeClass === undefined
      ? `Kubernetes has no StorageClass and driver for the pool ${pool} yet`
      : `${volumeClass.name} wants ${volumeClass.copies} copies, and so many machines with a pool there are not yet`;
  options.emit({ type: 'plan.doubted', reason: `No volume is tried: ${why}.` });
  return [];
}
