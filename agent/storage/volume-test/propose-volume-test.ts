import { findVolumeClass, readStorage } from '../../../cluster/index.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { plural } from '../../../core/values/plural.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { type MachinePool, poolStepId } from '../pools/machine-pool.ts';
import { findLocalClass } from './find-local-class.ts';
import { volumeTestSteps, wasVolumeTested } from './volume-test-steps.ts';

type Rack = Pick<OpenRack, 'cluster' | 'journal' | 'options'>;

interface Pools {
  /** The pools that this plan creates (`fresh`) and those that already exist (`pooled`). */
  readonly fresh: readonly MachinePool[];
  readonly pooled: readonly MachinePool[];
  /** Other steps that must run first. */
  readonly after: readonly string[];
}

/**
 * Plans a test volume for each pool name, and again whenever more nodes have that pool. Skips the test, with a warning,
 * if no volume can be provisioned yet.
 */
export async function proposeVolumeTest(rack: Rack, { fresh, pooled, after }: Pools): Promise<Plan> {
  const tests = [...new Set([...fresh, ...pooled].map(({ pool }) => pool.name))].map((name) => {
    const isOfIt = ({ pool }: MachinePool) => pool.name === name;
    return volumeTestForPool(rack, name, { fresh: fresh.filter(isOfIt), pooled: pooled.filter(isOfIt), after });
  });
  return (await Promise.all(tests)).flat();
}

async function volumeTestForPool(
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
  if (fresh.length + after.length === 0 && wasVolumeTested(journal, pool, nodes)) return [];
  if (volumeClass !== undefined && volumeClass.copies <= nodes.length)
    return volumeTestSteps({
      kube,
      pool,
      volumeClass,
      nodes,
      after: [...after, ...fresh.map((one) => poolStepId('pool', one))],
    });
  const why =
    volumeClass === undefined
      ? `Kubernetes has no StorageClass and CSI driver for pool ${pool} yet`
      : `StorageClass ${volumeClass.name} needs ${plural(volumeClass.copies, 'replica')}, but too few machines have the pool`;
  options.emit({ type: 'plan.doubted', reason: `Skipping the test volume: ${why}.` });
  return [];
}
