import { createHash } from 'node:crypto';
import { resolvesToNonString } from './go-yaml-resolve.ts';
import { type GoYaml, type GoYamlMap, renderGoYaml } from './render-go-yaml.ts';
import type { Schematic } from './schematic.ts';
import { schematicNotComputable } from './schematic-faults.ts';

/** Serializes a schematic as the Image Factory does; its SHA-256 is the ID. Throws `talos/schematic-not-computable`. */
export function renderSchematic({ owner, overlay, customization = {} }: Schematic): string {
  const { embeddedMachineConfiguration, extraKernelArgs, meta, systemExtensions, bootloader } = customization;
  const { secureboot, diskImage } = customization;
  return renderGoYaml({
    owner: nonEmptyString(owner),
    overlay: overlay && {
      image: overlay.image,
      name: overlay.name,
      options: nonEmptyMap(overlay.options && sorted(overlay.options)),
    },
    customization: {
      embeddedMachineConfiguration: nonEmptyString(embeddedMachineConfiguration),
      extraKernelArgs: nonEmptyList(extraKernelArgs),
      meta: nonEmptyList(meta?.map(({ key, value }) => ({ key, value }))),
      systemExtensions: nonEmptyMap({ officialExtensions: nonEmptyList(systemExtensions?.officialExtensions) }),
      bootloader,
      secureboot: nonEmptyMap({
        enrollKeys: nonEmptyString(secureboot?.enrollKeys),
        includeWellKnownCertificates: secureboot?.includeWellKnownCertificates || undefined,
      }),
      diskImage: nonEmptyMap({ sectorSize: diskImage?.sectorSize || undefined }),
    },
  });
}

/**
 * Computes the ID that an Image Factory assigns to this schematic. The factory can build its images only after the
 * schematic has been uploaded. List order matters. Throws `talos/schematic-not-computable`.
 */
export const schematicId = (schematic: Schematic): string =>
  createHash('sha256').update(renderSchematic(schematic)).digest('hex');

const nonEmptyString = (text: string | undefined): string | undefined => text || undefined;

const nonEmptyList = <Item extends GoYaml>(items: readonly Item[] | undefined): readonly Item[] | undefined =>
  items?.length ? items : undefined;

const nonEmptyMap = (map: GoYamlMap | undefined): GoYamlMap | undefined =>
  map !== undefined && Object.values(map).some((value) => value !== undefined) ? map : undefined;

/** go-yaml sorts keys in natural order, which equals code point order only for keys made of letters. */
function sorted(options: Readonly<Record<string, string | number | boolean>>): GoYamlMap {
  const entries = Object.entries(options).sort(([a], [b]) => (a < b ? -1 : 1));
  const odd = entries.find(([key]) => !/^[A-Za-z]+$/.test(key) || resolvesToNonString(key));
  if (odd !== undefined)
    throw schematicNotComputable({ why: `the overlay option name ${odd[0]} must be a plain word of letters only` });
  return Object.fromEntries(entries);
}
