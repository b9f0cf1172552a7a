import { faultFrom } from '../../../core/fault.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { type ClusterFacts, responseOf } from '../../status/cluster-facts.ts';
import { readShortages } from '../out-of-service/replicate-elsewhere.ts';

/**
 * Returns the volumes that lack replicas, per out-of-service machine. An unreachable LINSTOR does not block other
 * recovery cases.
 */
export async function inspectReplicaShortages(
  rack: OpenRack,
  { kubernetes, storage }: Pick<ClusterFacts, 'kubernetes' | 'storage'>,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const shortages = new Map<string, readonly string[]>();
  for (const { name, isOutOfService, problem } of responseOf(kubernetes)?.nodes ?? []) {
    if (storage === undefined || isOutOfService !== true || problem === undefined) continue;
    const found = await readShortages(rack, name).catch((thrown: unknown) => {
      const reason = `Cannot determine which volumes lack replicas without ${name}: ${faultFrom(thrown).message}.`;
      rack.options.emit({ type: 'plan.doubted', reason });
      return [];
    });
    shortages.set(
      name,
      found.map(({ resource }) => resource),
    );
  }
  return shortages;
}
