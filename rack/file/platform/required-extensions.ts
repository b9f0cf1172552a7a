import { nodeRequirements } from '../../../cluster/index.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * Adds the system extensions that the platform and the storage pools need. They follow the operator's own, sorted by
 * name. The order must stay stable: it is part of the schematic ID, and a new ID upgrades every machine.
 */
export function withRequiredExtensions(spec: RackSpec): RackSpec {
  const needed = [...new Set(nodeRequirements(spec).flatMap(({ extensions = [] }) => extensions))].toSorted();
  const extend = <Owner extends Pick<MachineSpec, 'talos'>>(owner: Owner): Owner =>
    owner.talos?.schematic === undefined ? owner : { ...owner, talos: withExtensions(owner.talos, needed) };
  const classes = Object.entries(spec.classes ?? {}).map(([name, one]) => [name, extend(one)] as const);
  return {
    ...spec,
    talos: withExtensions(spec.talos, needed),
    ...(spec.classes && { classes: Object.fromEntries(classes) }),
    machines: spec.machines.map(extend),
  };
}

function withExtensions<Talos extends NonNullable<MachineSpec['talos']>>(
  talos: Talos,
  needed: readonly string[],
): Talos {
  const { schematic = {}, installer }: NonNullable<MachineSpec['talos']> = talos;
  // The contents of a schematic ID or a custom installer are unknown, so neither is changed.
  if (typeof schematic === 'string' || installer !== undefined) return talos;
  const own = schematic.customization?.systemExtensions?.officialExtensions ?? [];
  const missing = needed.filter((one) => !own.includes(one));
  if (missing.length === 0) return talos;
  const customization = { ...schematic.customization, systemExtensions: { officialExtensions: [...own, ...missing] } };
  return { ...talos, schematic: { ...schematic, customization } };
}
