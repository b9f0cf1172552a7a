import { nodeRequirements } from '../../../cluster/index.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * Adds the system extensions that the platform and the storage pools need. They follow the operator's own, sorted by
 * name. The order must stay stable: it is part of the schematic ID, and a new ID upgrades every machine.
 */
export function withRequiredExtensions(spec: RackSpec): RackSpec {
  const { schematic = {}, installer } = spec.talos;
  // The contents of a schematic ID or a custom installer are unknown, so neither is changed.
  if (typeof schematic === 'string' || installer !== undefined) return spec;
  const own = schematic.customization?.systemExtensions?.officialExtensions ?? [];
  const needed = new Set(nodeRequirements(spec).flatMap(({ extensions = [] }) => extensions));
  const missing = [...needed].filter((one) => !own.includes(one)).toSorted();
  if (missing.length === 0) return spec;
  const customization = { ...schematic.customization, systemExtensions: { officialExtensions: [...own, ...missing] } };
  return { ...spec, talos: { ...spec.talos, schematic: { ...schematic, customization } } };
}
