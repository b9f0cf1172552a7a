import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { cozystackNeeds } from '../cozystack/cozystack-needs.ts';
import { isCozystack } from '../cozystack/cozystack-package.ts';
import type { NodeNeeds } from './component.ts';
import { selectComponents } from './select-components.ts';
import { storageNeeds } from './storage/storage-needs.ts';

/** Lists what the platform and the pools require of the machines. `id` is the requiring component; pools have none. */
export function nodeNeeds(spec: RackSpec): readonly (NodeNeeds & { readonly id?: string })[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  const asking = isCozystack(spec)
    ? cozystackNeeds.filter(({ id }) => spec.platform?.without.includes(id) !== true)
    : components;
  return [
    ...asking.flatMap(({ id, node }) => (node === undefined ? [] : [{ id, ...node }])),
    ...storageNeeds(spec, asking),
  ];
}
