import type { Layer } from '../delivery/layers.ts';
import { fluxNamespace } from '../flux/flux-objects.ts';
import { isAppliedByUs, type KubeClient } from '../kube/kube-client.ts';
import { dig, digList, digText, type KubeObject, nameOf } from '../kube/kube-object.ts';

interface LeftOver {
  readonly layer: string;
  readonly object: string;
  readonly change: 'remove' | 'leave';
}

/** The kinds that are rendered with pruning disabled. */
const neverPruned = /^(Namespace|(Core|Bootstrap|ControlPlane|Infrastructure)Provider) /;

/** Finds platform objects in the cluster that are not in these layers, and whether Flux would prune them. */
export async function findLeftOver(
  layers: readonly Layer[],
  client: Pick<KubeClient, 'list'>,
): Promise<readonly LeftOver[]> {
  const kustomizations = await client.list('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', fluxNamespace);
  const releases = await client.list('helm.toolkit.fluxcd.io/v2', 'HelmRelease', fluxNamespace);
  const layerOf = ({ metadata }: KubeObject) => layers.find(({ id }) => id === metadata.name);
  const root = kustomizations.find(({ metadata }) => metadata.name === fluxNamespace);
  const pruned = dig(root, 'spec', 'prune') === true ? appliedBy(root) : [];
  const whole = (one: KubeObject): LeftOver => ({
    layer: one.metadata.name,
    object: nameOf(one),
    change: pruned.includes(nameOf(one)) && dig(one, 'spec', 'deletionPolicy') !== 'Orphan' ? 'remove' : 'leave',
  });
  return [
    ...kustomizations
      .filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/part-of'] === 'platform')
      .flatMap((one) => {
        const layer = layerOf(one);
        return layer === undefined ? [whole(one)] : droppedFrom(layer, one);
      }),
    ...releases.filter((one) => isAppliedByUs(one) && layerOf(one) === undefined).map(whole),
  ];
}

function droppedFrom({ id, objects, manifest }: Layer, kustomization: KubeObject): LeftOver[] {
  // Only Flux knows the contents of a manifest.
  if (manifest !== undefined) return [];
  return appliedBy(kustomization)
    .filter((name) => objects.every((one) => nameOf(one) !== name))
    .map((object) => ({ layer: id, object, change: neverPruned.test(object) ? 'leave' : 'remove' }));
}

/** Flux formats each inventory entry as NAMESPACE_NAME_GROUP_KIND. */
const appliedBy = (kustomization: KubeObject | undefined) =>
  digList(kustomization, 'status', 'inventory', 'entries').map((entry) => {
    const [namespace = '', name = '', , kind = ''] = digText(entry, 'id')?.split('_') ?? [];
    return nameOf({ kind, metadata: { name, ...(namespace === '' ? {} : { namespace }) } });
  });
