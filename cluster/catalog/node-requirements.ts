import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isCozystack } from '../cozystack/cozystack-package.ts';
import { cozystackRequirements } from '../cozystack/cozystack-requirements.ts';
import type { NodeRequirements } from './component.ts';
import { selectComponents } from './select-components.ts';
import { storageRequirements } from './storage/storage-requirements.ts';

/** Lists what the platform and the pools require of the machines. `id` is the requiring component; pools have none. */
export function nodeRequirements(spec: RackSpec): readonly (NodeRequirements & { readonly id?: string })[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  const requiring = isCozystack(spec)
    ? cozystackRequirements.filter(({ id }) => spec.platform?.without.includes(id) !== true)
    : components;
  return [
    ...requiring.flatMap(({ id, node }) => (node === undefined ? [] : [{ id, ...node }])),
    ...storageRequirements(spec, requiring),
  ];
}

/** Lists the machine config patches that the platform needs on control planes only. */
export function controlPlanePatches({ platform, cluster }: RackSpec): readonly Readonly<Record<string, unknown>>[] {
  if (platform === undefined) return [];
  const { components } = selectComponents(platform, cluster.cni);
  return components.map((one) => one.controlPlaneConfig?.(platform)).filter((config) => config !== undefined);
}
