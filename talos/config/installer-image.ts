import { factoryHost, isFactoryInstaller, plainInstaller } from '../../core/rack-spec/keys/installer-source.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { installerReference, parseInstallerReference } from '../schematic/installer-reference.ts';
import { schematicId } from '../schematic/schematic-id.ts';

const publicFactory = 'factory.talos.dev';
type Talos = Pick<RackSpec, 'talos'>;

/**
 * Returns the tagged installer image for a rack file: the Image Factory image of its schematic (the ID is computed
 * locally), its explicit installer, or the one without extensions. Throws `talos/schematic-not-computable`.
 */
export function installerImage({ talos }: Talos): string {
  const { version, installer = plainInstaller, factory = publicFactory, secureBoot = false } = talos;
  return isFactoryInstaller(talos)
    ? installerReference({ factory: factoryHost(factory), schematic: rackSchematicId({ talos }), version, secureBoot })
    : `${installer}:${version}`;
}

/**
 * Returns the schematic ID of the rack file's installer, or `undefined` if it is not an Image Factory image. Throws
 * `talos/schematic-not-computable`.
 */
export const installerSchematic = (spec: Talos): string | undefined =>
  parseInstallerReference(installerImage(spec))?.schematic;

/**
 * Returns the extensions in the rack file's installer by their Talos names, such as `drbd`. Returns `undefined` if they
 * cannot be derived from the rack file or the image name.
 */
export function installerExtensions({ talos }: Talos): readonly string[] | undefined {
  const { schematic, installer = plainInstaller } = talos;
  if (typeof schematic === 'object') {
    const official = schematic.customization?.systemExtensions?.officialExtensions ?? [];
    return official.map((name) => name.replace(/^.*\//, ''));
  }
  return installer === plainInstaller && rackSchematicId({ talos }) === emptySchematicId ? [] : undefined;
}

const emptySchematicId = schematicId({});

/** Returns the ID of the rack file's schematic, or of the empty schematic if it has none. */
function rackSchematicId({ talos: { schematic } }: Talos): string {
  if (schematic === undefined) return emptySchematicId;
  return typeof schematic === 'string' ? schematic : schematicId(schematic as Parameters<typeof schematicId>[0]);
}
