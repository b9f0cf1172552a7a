import { dig, digList, digText, nodeNeeds } from '../../../cluster/index.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * The rack file with what its platform and its pools need of each machine among its patches, such as kernel modules: in front of the
 * operator's own, which win. A file that he creates on all machines takes the place of ours.
 */
export function withPlatformPatches(spec: RackSpec): RackSpec {
  const own = spec.patches?.all ?? [];
  const isOwn = ({ path }: { readonly path: string }) => JSON.stringify(own).includes(path);
  const needed = nodeNeeds(spec).flatMap(({ config }) =>
    config === undefined || createdFiles(config).some(isOwn) ? [] : [{ inline: { ...config } }],
  );
  if (needed.length === 0) return spec;
  return { ...spec, patches: { ...spec.patches, all: [...needed, ...own] } };
}

/** The files that a patch makes, where there was none. */
export const createdFiles = (config: unknown) =>
  digList(config, 'machine', 'files')
    .filter((one) => dig(one, 'op') === 'create')
    .map((one) => ({ path: digText(one, 'path') ?? '', content: digText(one, 'content') ?? '' }));
