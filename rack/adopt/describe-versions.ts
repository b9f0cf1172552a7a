import { isDeepStrictEqual } from 'node:util';
import { isPlainInstallerPublished, plainInstaller } from '../../core/rack-spec/keys/installer-source.ts';
import { machineImage, type TalosSettings } from '../../core/rack-spec/keys/talos-settings.ts';
import { parseImageReference } from '../../core/values/image-reference.ts';
import { readYaml, type Schematic, schematicId } from '../../talos/index.ts';
import { mostCommon } from './most-common.ts';
import type { LiveMachine } from './survey.ts';

type Image = Pick<TalosSettings, 'installer' | 'schematic' | 'secureBoot'>;

/** A pre-release comes before its release. */
const newest = (versions: readonly string[]): string | undefined =>
  versions
    .map((version) => [version.includes('-') ? version : `${version}-z`, version] as const)
    .toSorted(([one], [other]) => one.localeCompare(other, 'en', { numeric: true }))
    .at(-1)?.[1];

/** The newest version of any component, so that `upgrade` finishes an upgrade that was interrupted. */
export const kubernetesVersionOf = (machines: readonly LiveMachine[]): string | undefined =>
  newest(
    machines
      .flatMap(({ facts }) => Object.values(facts.images))
      .flatMap((image) => /:(v\d+\.\d+\.\d+)/.exec(image)?.[1] ?? []),
  );

/** Returns the rack's `talos` key, with the newest version that runs, and that of each machine with another image. */
export function describeTalos(machines: readonly LiveMachine[]): { talos: TalosSettings; own: Map<string, Image> } {
  const version = newest(machines.map(({ observation }) => observation.version)) ?? '';
  const factory = mostCommon(machines.flatMap((machine) => factoryOf(machine) ?? [])) ?? publicFactory;
  const images = machines.map((machine) => [machine.name, imageOf(machine, factory)] as const);
  const shared = mostCommon(images.map(([, image]) => image)) ?? {};
  const plain: Image = isPlainInstallerPublished(version) ? { installer: plainInstaller } : { schematic: {} };
  const own = images
    .filter(([, image]) => !isDeepStrictEqual(image, shared))
    .map(([name, image]): [string, Image] => [
      name,
      { ...(shared.secureBoot && { secureBoot: false }), ...(Object.keys(image).length === 0 ? plain : image) },
    ]);
  const usesFactory = factory !== publicFactory && images.some(([, image]) => image.schematic !== undefined);
  return { talos: { version, ...(usesFactory && { factory }), ...shared }, own: new Map(own) };
}

const publicFactory = 'factory.talos.dev';

const factoryOf = ({ facts }: LiveMachine): string | undefined =>
  /^(.+)\/[\w-]*installer[\w-]*\/[0-9a-f]{64}[:@]/.exec(facts.installer ?? '')?.[1];

/** The schematic comes from the running image, because an upgrade does not update the installer in the config. */
function imageOf(machine: LiveMachine, factory: string): Image {
  const { observation, facts, platform = 'metal', schematicText } = machine;
  const id = observation.image?.schematic;
  if (id === undefined) {
    const installer = parseImageReference(facts.installer ?? '')?.repository;
    return installer === undefined || installer === plainInstaller ? {} : { installer };
  }
  const secureBoot = observation.hardware?.secureBoot === true;
  // A schematic alone selects the installer for bare metal, which would change the platform at the next upgrade.
  if (platform !== 'metal')
    return { installer: `${factory}/${platform}-installer${secureBoot ? '-secureboot' : ''}/${id}` };
  return { schematic: inlineSchematic(schematicText, id) ?? id, ...(secureBoot && { secureBoot }) };
}

/** Kernel arguments and META values can hold tokens, so a schematic that has any is referred to by its ID. */
function inlineSchematic(text: string | undefined, id: string): Image['schematic'] {
  const written: unknown = readYaml(text ?? '', 'core').documents[0]?.toJS();
  const schematic = machineImage.safeParse({ schematic: written }).data?.schematic;
  if (typeof schematic !== 'object') return undefined;
  const { extraKernelArgs = [], meta = [] } = schematic.customization ?? {};
  const maySecret = meta.length > 0 || extraKernelArgs.some((one) => /token|secret|passw|key|inline|:\/\//i.test(one));
  return !maySecret && schematicId(schematic as Schematic) === id ? schematic : undefined;
}
