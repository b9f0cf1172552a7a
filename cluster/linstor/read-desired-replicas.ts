import { z } from 'zod';
import type { KubeClient } from '../kube/kube-client.ts';
import { findLinstor } from './find-linstor.ts';

export interface DesiredReplicas {
  readonly count: number;
  /** The failure domain of each node that has one. Set if replicas must be in different domains. */
  readonly zones?: ReadonlyMap<string, string>;
  /** The volume has other placement rules. */
  readonly hasRules: boolean;
}

/** The LINSTOR property to which Piraeus copies the node's zone label. */
const zone = 'Aux/topology/topology.kubernetes.io/zone';

const nodes = z.array(z.object({ name: z.string(), props: z.record(z.string(), z.string()).default({}) }));
const definitions = z.array(z.object({ name: z.string(), resource_group_name: z.string().optional() }));
const groups = z.array(
  z.object({ name: z.string(), select_filter: z.looseObject({ place_count: z.number().optional() }).default({}) }),
);

/**
 * Reads the desired replica count of each volume, by name. Omits manually placed volumes. Throws the faults of
 * `readStorage`.
 */
export async function readDesiredReplicas(
  kube: KubeClient,
  signal?: AbortSignal,
): Promise<ReadonlyMap<string, DesiredReplicas>> {
  const desired = new Map<string, DesiredReplicas>();
  const linstor = await findLinstor(kube, signal);
  if (linstor === undefined) return desired;
  const zones = new Map(
    (await linstor.get('/v1/nodes', nodes)).flatMap(({ name, props }) =>
      props[zone] === undefined ? [] : [[name, props[zone]] as const],
    ),
  );
  const resourceGroups = (await linstor.get('/v1/resource-groups', groups)).filter(({ name }) => name !== 'DfltRscGrp');
  for (const { name, resource_group_name: group } of await linstor.get('/v1/resource-definitions', definitions)) {
    const filter = resourceGroups.find((one) => one.name === group)?.select_filter;
    if (filter?.place_count === undefined) continue;
    const rules = Object.entries(filter).filter(
      ([key, rule]) => /replicas_on|not_place_with|node_name_list/.test(key) && Object.keys(rule ?? {}).length > 0,
    );
    const isApart = JSON.stringify(rules) === JSON.stringify([['replicas_on_different', [zone]]]);
    desired.set(name, { count: filter.place_count, hasRules: rules.length > 0 && !isApart, ...(isApart && { zones }) });
  }
  return desired;
}
