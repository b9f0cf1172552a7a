import { dig, type KubeClient, type KubeObject } from '../../../cluster/index.ts';

/** The ConfigMap in which Talos 1.13 and later lists the objects that it created, as `NAMESPACE_NAME_GROUP_KIND`. */
const inventoryName = 'talos-bootstrap-manifests-inventory';

/** Lists the objects that Talos created from a bootstrap manifest, that it no longer renders and that still exist. */
export async function listDroppedObjects(
  desired: readonly KubeObject[],
  client: Pick<KubeClient, 'get' | 'versionsOf'>,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const inventory = await client.get('v1', 'ConfigMap', inventoryName, 'kube-system', signal);
  const dropped: string[] = [];
  for (const key of Object.keys(dig(inventory, 'data') ?? {})) {
    const [, namespace = '', encoded, group = '', kind = ''] = /^([^_]*)_(.+)_([^_]*)_([^_]+)$/.exec(key) ?? [];
    // A colon in an RBAC name is stored as two underscores.
    const name = encoded?.replaceAll('__', ':');
    const isRendered = ({ kind: own, metadata }: KubeObject) =>
      own === kind && metadata.name === name && (namespace === '' || (metadata.namespace ?? 'default') === namespace);
    if (name === undefined || desired.some(isRendered)) continue;
    const [apiVersion] = group === '' ? ['v1'] : await client.versionsOf(group, signal);
    const live = apiVersion && (await client.get(apiVersion, kind, name, namespace || undefined, signal));
    if (live) dropped.push(`${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`);
  }
  return dropped;
}
