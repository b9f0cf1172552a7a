import type { TalosObservation } from '../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { talosOf } from '../../core/rack-spec/talos-of.ts';
import { installerImage, installerSchematic } from '../../talos/index.ts';

/** The Talos image that the rack file specifies for a machine. */
export interface UpgradeTarget {
  readonly version: string;
  /** Image Factory schematic id; absent if the image has none. */
  readonly schematic?: string;
  /** The installer image with its tag. */
  readonly image: string;
}

/** Returns the target of a machine, or of those that have no image of their own. */
export function upgradeTarget(rack: Pick<RackSpec, 'talos'>, machine?: Pick<MachineSpec, 'talos'>): UpgradeTarget {
  const spec = talosOf(rack, machine);
  const schematic = installerSchematic(spec);
  const { version } = spec.talos;
  return { version, image: installerImage(spec), ...(schematic === undefined ? {} : { schematic }) };
}

/** Formats a Talos image for comparison: `v1.13.9`, or `v1.13.9 with schematic 0123abcd`. */
export const systemName = ({
  version,
  schematic,
}: {
  readonly version: string;
  readonly schematic?: string;
}): string => (schematic === undefined ? version : `${version} with schematic ${schematic.slice(0, 8)}`);

export const systemOf = ({ version, image }: Pick<TalosObservation, 'version' | 'image'>) => ({
  version,
  ...(image?.schematic === undefined ? {} : { schematic: image.schematic }),
});

/**
 * Whether a machine runs the target version and schematic. An image with another schematic would silently lack
 * extensions. For an installer that is not from an Image Factory, only the version can be compared.
 */
export function runsTarget(observation: Pick<TalosObservation, 'version' | 'image'>, target: UpgradeTarget): boolean {
  const { version, schematic } = systemOf(observation);
  return version === target.version && (target.schematic === undefined || schematic === target.schematic);
}
