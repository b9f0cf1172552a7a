import type { KubeClient } from './kube-client.ts';
import { dig, digList, digText, type KubeObject } from './kube-object.ts';

/** An API that was requested since the API server started and that a later release removes. */
export interface DeprecatedApi {
  /** `batch/v1beta1`. */
  readonly apiVersion: string;
  /** `cronjobs`. */
  readonly resource: string;
  /** `1.25`: the first release without it. */
  readonly removedIn: string;
}

/** Parses `apiserver_requested_deprecated_apis` from API server metrics. Omits APIs with no removal release. */
export function parseDeprecatedApis(metrics: string): readonly DeprecatedApi[] {
  return metrics.split('\n').flatMap((line) => {
    const [, labels, value] = /^apiserver_requested_deprecated_apis\{(.*)\} (\S+)$/.exec(line) ?? [];
    if (labels === undefined || Number(value) === 0) return [];
    const of = (name: string) => new RegExp(`(?:^|,)${name}="([^"]*)"`).exec(labels)?.[1] ?? '';
    const [group, version, resource, removedIn] = ['group', 'version', 'resource', 'removed_release'].map(of);
    if (!version || !resource || !removedIn) return [];
    return [{ apiVersion: group === '' ? version : `${group}/${version}`, resource, removedIn }];
  });
}

/**
 * Lists the field managers that wrote objects through this API: `helm (jobs/nightly)`. Read-only clients leave no
 * trace. Queries another version of the group, because querying this one would count as a use.
 */
export async function findWriters(
  { apiVersion, resource }: DeprecatedApi,
  client: Pick<KubeClient, 'listResource' | 'versionsOf'>,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const [group = '', version] = apiVersion.split('/');
  const versions = version === undefined ? [] : await client.versionsOf(group, signal);
  for (const other of versions.filter((one) => one !== apiVersion)) {
    const objects = await client.listResource(other, resource, signal);
    if (objects !== undefined) return writersIn(objects, apiVersion);
  }
  return [];
}

function writersIn(objects: readonly KubeObject[], apiVersion: string): readonly string[] {
  const places = new Map<string, string[]>();
  for (const { metadata } of objects)
    for (const one of digList(metadata, 'managedFields')) {
      const manager = digText(one, 'manager') ?? 'unknown manager';
      if (dig(one, 'apiVersion') !== apiVersion) continue;
      const name = metadata.namespace === undefined ? metadata.name : `${metadata.namespace}/${metadata.name}`;
      places.set(manager, [...(places.get(manager) ?? []), name]);
    }
  return [...places].map(([manager, names]) => {
    const [first, ...more] = [...new Set(names)];
    return `${manager} (${first}${more.length === 0 ? '' : ` and ${more.length} more`})`;
  });
}
