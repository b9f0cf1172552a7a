import { nodeNeeds } from '../../../cluster/index.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * The rack file with the extensions that its platform and its pools need. They come behind the operator's own, by their names: the order
 * is a part of the schematic's id, and another id is an upgrade of every machine.
 */
export function withNeededExtensions(spec: RackSpec): RackSpec {
  const { schematic = {}, installer } = spec.talos;
  // An id or an installer of one's own may have anything built in.
  if (typeof schematic === 'string' || installer !== undefined) return spec;
  const own = schematic.customization?.systemExtensions?.officialExtensions ?? [];
  const needed = new Set(nodeNeeds(spec).flatMap(({ extensions = [] }) => extensions));
  const lacking = [...needed].filter((one) => !own.includes(one)).toSorted();
  if (lacking.length === 0) return spec;
  const customization = { ...schematic.customization, systemExtensions: { officialExtensions: [...own, ...lacking] } };
  return { ...spec, talos: { ...spec.talos, schematic: { ...schematic, customization } } };
}
