import { Fault } from '../../core/fault.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { cozystackPackage, isCozystack } from '../cozystack/cozystack-package.ts';
import { layersWithoutVolumes, platformLayers } from '../delivery/layers.ts';
import { networkChangeReason, readNetworkChange } from '../delivery/network-change.ts';
import { kustomizationOf } from '../delivery/render-tree.ts';
import { fieldManager, type KubeClient } from '../kube/kube-client.ts';
import { type KubeObject, nameOf } from '../kube/kube-object.ts';
import { serviceChartSource, serviceCharts } from '../services/chart/service-charts.ts';
import { diffFields, type FieldDifference } from './diff-fields.ts';
import { findLeftOver } from './find-left-over.ts';

/** One difference between the cluster and the platform in the rack file. */
export interface PlatformDifference extends Partial<FieldDifference> {
  readonly layer: string;
  readonly object: string;
  /** `refuse`: the API server or Rackwright would reject the change. `leave`: no longer wanted, but not pruned. */
  readonly change: 'add' | 'change' | 'refuse' | 'remove' | 'leave';
  readonly why?: string;
}

type Client = Pick<KubeClient, 'get' | 'list' | 'applyFor'>;

/**
 * Lists what applying the platform would change. Uses server-side dry runs as the field manager that would apply it, so
 * defaults do not count as differences and removed values do. Read-only.
 */
export async function diffPlatform(spec: RackSpec, client: Client): Promise<readonly PlatformDifference[]> {
  if (isCozystack(spec)) return diffObject('cozystack', cozystackPackage(spec), fieldManager, client);
  const isFollowed = spec.flux?.source !== undefined;
  const layers = isFollowed ? platformLayers(spec) : layersWithoutVolumes(platformLayers(spec));
  const manager = isFollowed ? 'kustomize-controller' : fieldManager;
  const found: PlatformDifference[] = [];
  for (const layer of layers) {
    const objects = [...(isFollowed ? [kustomizationOf(layer, spec)] : []), ...layer.objects];
    found.push(...(await Promise.all(objects.map((one) => diffObject(layer.id, one, manager, client)))).flat());
  }
  for (const chart of serviceCharts(spec)) {
    found.push(...(await diffObject('services', serviceChartSource(chart, spec), manager, client)));
  }
  return [...(await diffNetwork(spec, client)), ...found, ...(await findLeftOver(layers, client))];
}

async function diffNetwork(spec: RackSpec, client: Client): Promise<PlatformDifference[]> {
  const cilium = await readNetworkChange(
    platformLayers(spec).map(({ id }) => id),
    client,
  );
  if (cilium === undefined) return [];
  return [{ layer: 'kube-ovn', object: nameOf(cilium), change: 'refuse', why: networkChangeReason }];
}

async function diffObject(
  layer: string,
  wanted: KubeObject,
  manager: string,
  client: Client,
): Promise<PlatformDifference[]> {
  const named = { layer, object: nameOf(wanted) };
  const runs = await client.get(wanted.apiVersion, wanted.kind, wanted.metadata.name, wanted.metadata.namespace);
  if (runs === undefined) return [{ ...named, change: 'add' }];
  try {
    const tried = await client.applyFor(manager, wanted, { isDryRun: true, isForced: true });
    if ('owners' in tried) return [{ ...named, change: 'refuse', why: `it is managed by ${tried.owners.join(', ')}` }];
    return diffFields(runs, tried.object).map((one) => ({ ...named, change: 'change', ...one }));
  } catch (thrown) {
    if (thrown instanceof Fault && thrown.code === 'kube/rejected')
      return [{ ...named, change: 'refuse', why: thrown.message }];
    throw thrown;
  }
}
