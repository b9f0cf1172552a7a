import type { MachineSpec, RackSpec } from './rack-spec.ts';

type Talos = Pick<RackSpec, 'talos'>;

/** Returns the Talos settings of one machine or class: the rack's, with its own image if it has one. */
export function talosOf({ talos }: Talos, { talos: own }: Pick<MachineSpec, 'talos'> = {}): Talos {
  if (own === undefined) return { talos };
  const { installer: _, schematic: __, ...shared } = talos;
  const hasImage = own.installer !== undefined || own.schematic !== undefined;
  return { talos: { ...(hasImage ? shared : talos), ...own } };
}

/** Lists the distinct Talos settings of a rack, starting with its own. */
export function allTalosOf(spec: Pick<RackSpec, 'talos' | 'machines' | 'classes'>): Talos[] {
  const withOwn = [...Object.values(spec.classes ?? {}), ...spec.machines].filter(({ talos }) => talos !== undefined);
  const all = [{}, ...withOwn].map((one) => talosOf(spec, one));
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
}
