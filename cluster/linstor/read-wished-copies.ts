import { z } from 'zod';
import type { KubeClient } from '../kube/kube-client.ts';
import { findLinstor } from './find-linstor.ts';

export interface WishedCopies {
  readonly count: number;
  /** Somebody has said where they may lie: on different racks, say. */
  readonly hasRules: boolean;
}

const definitions = z.array(z.object({ name: z.string(), resource_group_name: z.string().optional() }));
const groups = z.array(
  z.object({ name: z.string(), select_filter: z.looseObject({ place_count: z.number().optional() }).default({}) }),
);

/** How many copies each volume was ordered with, by its name. None for one that was placed by hand. Faults as of `readStorage`. */
export async function readWishedCopies(
  kube: KubeClient,
  signal?: AbortSignal,
): Promise<ReadonlyMap<string, WishedCopies>> {
  const wished = new Map<string, WishedCopies>();
  const linstor = await findLinstor(kube, signal);
  if (linstor === undefined) return wished;
  const ordered = (await linstor.ask('/v1/resource-groups', groups)).filter(({ name }) => name !== 'DfltRscGrp');
  for (const { name, resource_group_name: group } of await linstor.ask('/v1/resource-definitions', definitions)) {
    const filter = ordered.find((one) => one.name === group)?.select_filter;
    if (filter?.place_count === undefined) continue;
    const hasRules = Object.keys(filter).some((key) => /replicas_on|not_place_with|node_name_list/.test(key));
    wished.set(name, { count: filter.place_count, hasRules });
  }
  return wished;
}
