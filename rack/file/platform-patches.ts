import { nodeNeeds } from '../../cluster/index.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/**
 * The rack file with what its platform and its pools need of each machine among its patches, such as kernel modules: in front of the
 * operator's own, which win.
 */
export function withPlatformPatches(spec: RackSpec): RackSpec {
  const needed = nodeNeeds(spec).flatMap(({ config }) => (config === undefined ? [] : [{ inline: { ...config } }]));
  if (needed.length === 0) return spec;
  return { ...spec, patches: { ...spec.patches, all: [...needed, ...(spec.patches?.all ?? [])] } };
}
