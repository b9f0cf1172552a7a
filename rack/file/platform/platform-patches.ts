import { talosAccessPatch } from '../../../cluster/catalog/cluster-agent/agent-objects.ts';
import { controlPlanePatches, dig, digList, digText, nodeRequirements } from '../../../cluster/index.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * Adds the patches that the platform and the storage pools need, such as kernel modules. They come first, so the
 * operator's patches override them. A file that the operator creates under `patches.all` replaces the generated one.
 */
export function withPlatformPatches(given: RackSpec): RackSpec {
  const spec = withTalosAccess(given);
  const own = spec.patches?.all ?? [];
  const isOwn = ({ path }: { readonly path: string }) => JSON.stringify(own).includes(path);
  const needed = nodeRequirements(spec).flatMap(({ config }) =>
    config === undefined || createdFiles(config).some(isOwn) ? [] : [{ inline: { ...config } }],
  );
  const onControlPlanes = controlPlanePatches(spec).map((config) => ({ inline: { ...config } }));
  const added = {
    ...(needed.length === 0 ? {} : { all: [...needed, ...own] }),
    ...(onControlPlanes.length === 0
      ? {}
      : { controlplane: [...onControlPlanes, ...(spec.patches?.controlplane ?? [])] }),
  };
  return Object.keys(added).length === 0 ? spec : { ...spec, patches: { ...spec.patches, ...added } };
}

function withTalosAccess(spec: RackSpec): RackSpec {
  if (spec.clusterAgent === undefined) return spec;
  const controlplane = [{ inline: talosAccessPatch(spec) }, ...(spec.patches?.controlplane ?? [])];
  return { ...spec, patches: { ...spec.patches, controlplane } };
}

/** Lists the files that a patch creates with `op: create`. */
export const createdFiles = (config: unknown) =>
  digList(config, 'machine', 'files')
    .filter((one) => dig(one, 'op') === 'create')
    .map((one) => ({ path: digText(one, 'path') ?? '', content: digText(one, 'content') ?? '' }));
