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
): Promise<{ readonly shortages: ReadonlyMap<string, readonly string[]>; readonly unknown: readonly string[] }> {
  const unknown: string[] = [];
  const shortages = new Map<string, readonly string[]>();
  for (const { name, isOutOfService, problem } of responseOf(kubernetes)?.nodes ?? []) {
    if (storage === undefined || isOutOfService !== true || problem === undefined) continue;
    try {
      shortages.set(
        name,
        (await readShortages(rack, name)).map(({ resource }) => resource),
      );
    } catch (thrown) {
      unknown.push(`cannot read which volumes lack replicas without ${name}: ${faultFrom(thrown).message}`);
    }
  }
  return { shortages, unknown };
}
