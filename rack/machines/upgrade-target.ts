import type { TalosObservation } from '../../core/machines/machine.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { installerImage, installerSchematic } from '../../talos/index.ts';

/** The system that the rack file wants on every machine. */
export interface UpgradeTarget {
  readonly version: string;
  /** Of an Image Factory; absent for an image that is of none. */
  readonly schematic?: string;
  /** The installer image with its tag. */
  readonly image: string;
}

export function upgradeTarget(spec: Pick<RackSpec, 'talos'>): UpgradeTarget {
  const schematic = installerSchematic(spec);
  const { version } = spec.talos;
  return { version, image: installerImage(spec), ...(schematic === undefined ? {} : { schematic }) };
}

/** The system that a machine runs, as one compares it: `v1.13.9`, or `v1.13.9 with schematic 0123abcd`. */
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
 * Version and schematic are those of the rack file: an image of another schematic silently lacks extensions. Of an installer that
 * no Image Factory made only the version can be told.
 */
export function runsTarget(observation: Pick<TalosObservation, 'version' | 'image'>, target: UpgradeTarget): boolean {
  const { version, schematic } = systemOf(observation);
  return version === target.version && (target.schematic === undefined || schematic === target.schematic);
}
