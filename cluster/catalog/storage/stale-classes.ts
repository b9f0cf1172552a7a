import { isDeepStrictEqual } from 'node:util';
import { isAppliedByUs, type KubeClient } from '../../kube/kube-client.ts';
import type { KubeObject } from '../../kube/kube-object.ts';

export interface StaleClass {
  readonly wanted: KubeObject;
  readonly isThere: boolean;
}

/**
 * Finds the StorageClasses that the cluster lacks, or that `up` created for different machines or pools. Classes
 * created by others are left alone.
 */
export async function findStaleClasses(
  objects: readonly KubeObject[],
  client: Pick<KubeClient, 'get'>,
  signal?: AbortSignal,
): Promise<readonly StaleClass[]> {
  const stale: StaleClass[] = [];
  for (const wanted of objects.filter(({ kind }) => kind === 'StorageClass')) {
    const there = await client.get(wanted.apiVersion, wanted.kind, wanted.metadata.name, undefined, signal);
    const differs = (key: string) => !isDeepStrictEqual(there?.[key], wanted[key]);
    if (there === undefined || (isAppliedByUs(there) && ['parameters', 'allowedTopologies'].some(differs)))
      stale.push({ wanted, isThere: there !== undefined });
  }
  return stale;
}
