import type { KubeClient } from '../kube/kube-client.ts';
import { digList, digText, type KubeObject } from '../kube/kube-object.ts';

const drivers = new Set(['local.csi.openebs.io', 'zfs.csi.openebs.io']);

/** Lists a node's OpenEBS volumes by PVC name, or by PV name if unbound. Throws the faults of the Kubernetes API. */
export async function readLocalVolumes(
  kube: Pick<KubeClient, 'list'>,
  node: string,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const volumes = await kube.list('v1', 'PersistentVolume', undefined, signal);
  return volumes
    .filter((volume) => drivers.has(digText(volume, 'spec', 'csi', 'driver') ?? '') && placesOf(volume).includes(node))
    .map(nameOf);
}

/** The two drivers use different keys for the node name. */
const placesOf = (volume: KubeObject): readonly unknown[] =>
  digList(volume, 'spec', 'nodeAffinity', 'required', 'nodeSelectorTerms')
    .flatMap((term) => digList(term, 'matchExpressions'))
    .flatMap((expression) => digList(expression, 'values'));

function nameOf(volume: KubeObject): string {
  const [namespace, claim] = ['namespace', 'name'].map((key) => digText(volume, 'spec', 'claimRef', key));
  return digText(volume, 'status', 'phase') === 'Bound' ? `${namespace}/${claim}` : volume.metadata.name;
}
