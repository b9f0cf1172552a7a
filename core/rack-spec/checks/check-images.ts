import { isRegistry, parseImageReference } from '../../values/image-reference.ts';
import { hasBootImage } from '../keys/boot.ts';
import { factoryHost, isFactoryInstaller } from '../keys/installer-source.ts';
import type { RackFileSpec } from '../rack-spec.ts';
import { classOf } from '../resolve-classes.ts';
import { talosOf } from '../talos-of.ts';
import { usesVirtualMedia } from '../virtual-media.ts';
import type { ReportIssue } from './report-issue.ts';

export const ownersOf = ({ classes = {}, machines }: RackFileSpec) => [
  ...Object.entries(classes).map(([name, owner]) => ({ owner, path: ['classes', name] })),
  ...machines.map((owner, at) => ({ owner, path: ['machines', at] })),
];

/** Checks that every installer is a valid image reference, and that each architecture can boot. */
export function checkImages(spec: RackFileSpec, refuse: ReportIssue): void {
  const { talos, boot } = spec;
  const owners = ownersOf(spec);
  for (const { owner, path } of [{ owner: { talos }, path: [] }, ...owners]) {
    const { installer } = owner.talos ?? {};
    const image = installer === undefined ? undefined : parseImageReference(installer);
    if (installer !== undefined && image?.repository !== installer) {
      const allowed = image?.repository ?? 'an image without a tag, such as registry.example/installer';
      const why =
        image === undefined ? 'is not an image reference' : `has a tag or digest, but the tag is talos.version`;
      refuse([...path, 'talos', 'installer'], `${why}; allowed: ${allowed}`);
    }
    if (path.length > 0 && owner.talos?.secureBoot === true && !isFactoryInstaller(talosOf(spec, owner).talos))
      refuse(
        [...path, 'talos', 'secureBoot'],
        'requires a schematic: only an Image Factory has Secure Boot installers',
      );
  }
  for (const { owner, path } of owners) {
    const { architecture } = owner;
    const inherited = 'class' in owner ? classOf(spec, owner)?.boot : undefined;
    if (
      architecture === undefined ||
      !hasBootImage(boot) ||
      usesVirtualMedia(spec, { boot: { ...inherited, ...owner.boot } }) ||
      boot.uki[architecture] !== undefined ||
      boot.assets?.architectures.includes(architecture)
    )
      continue;
    refuse(
      [...path, 'architecture'],
      `has no boot image; allowed: with boot.uki.${architecture}, or ${architecture} in boot.assets.architectures`,
    );
  }
  if (talos.factory === undefined) return;
  if (!isFactoryInstaller(talos) && owners.every(({ owner }) => owner.talos?.schematic === undefined))
    refuse(['talos', 'factory'], 'has no effect without a schematic; allowed: both, or neither');
  else if (!isRegistry(factoryHost(talos.factory)) || /\/[0-9a-f]{64}\b/.test(talos.factory))
    refuse(['talos', 'factory'], 'must be a host such as factory.talos.dev; put a schematic id in talos.schematic');
}

/** Talos seals a TPM key to the signed measurements of a Secure Boot image. */
export function checkEncryption(spec: RackFileSpec, refuse: ReportIssue): void {
  for (const { owner, path } of ownersOf(spec)) {
    if (owner.encryption?.tpm !== true) continue;
    const of = 'class' in owner ? classOf(spec, owner) : undefined;
    const { secureBoot, installer = '' } = talosOf(spec, { talos: owner.talos ?? of?.talos }).talos;
    if (secureBoot !== true && !installer.includes('secureboot'))
      refuse([...path, 'encryption', 'tpm'], 'requires Secure Boot; allowed: with talos.secureBoot: true');
  }
}
