import { defaultRegistryImage, ownRegistry } from '../../../core/rack-spec/air-gap.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { allTalosOf } from '../../../core/rack-spec/talos-of.ts';
import type { LockFile } from '../../../pxe/index.ts';
import { imagesInConfig, installerImage, kubernetesImages, releaseImagesOf } from '../../../talos/index.ts';
import { releaseUnknown } from '../bundle-faults.ts';
import { imageNeed, type Need } from './need.ts';

/**
 * Lists the images that the machines pull to install and run a Talos release, by default that of the rack file. Fault
 * `installer/release-images-unknown`.
 */
export function machineNeeds(
  spec: RackSpec,
  lock: Pick<LockFile, 'talosImages'>,
  release = spec.talos.version,
): Need[] {
  const own = releaseImagesOf(release) ?? lock.talosImages[release];
  if (own === undefined)
    throw releaseUnknown({ release, why: 'it is newer than this Rackwright, and not in rackwright.lock' });
  const installersOf = (version: string) =>
    allTalosOf({ ...spec, talos: { ...spec.talos, version } }).map((one) => installerImage(one));
  const { proxy, ...kubernetes } = kubernetesImages(spec.kubernetes.version);
  const { cni, kubeProxy = cni === 'flannel' } = spec.cluster;
  // Classes may select machines that are not known yet, so the defaults are listed whatever the known ones name.
  const talos = [
    ...installersOf(release),
    own['etcd'],
    own['coreDns'],
    own['pause'],
    cni === 'flannel' ? own['flannel'] : undefined,
  ];
  const installers = installersOf(spec.talos.version);
  const configured = representativesOf(spec).flatMap((machine) => imagesInConfig(spec, machine, own));
  const registry = spec.airGap?.registryImage ?? defaultRegistryImage;
  return [
    ...talos.flatMap((image) => (image === undefined ? [] : imageNeed(image, 'talos'))),
    ...[...Object.values(kubernetes), ...(kubeProxy ? [proxy] : [])].map((image) => imageNeed(image, 'kubernetes')),
    {
      ...imageNeed(registry, 'rackwright'),
      ...(registry.startsWith(`${ownRegistry}/`) && { origin: { type: 'program' } }),
    },
    ...configured.filter((image) => !installers.includes(image)).map((image) => imageNeed(image, 'machine-config')),
  ];
}

/** One machine for each combination of patches, and one for each class that selects its machines. */
function representativesOf({ machines, classes = {}, network }: RackSpec): MachineSpec[] {
  const ofClasses = Object.entries(classes).flatMap(([name, { role, selector, addresses }]): MachineSpec[] => {
    const address = addresses?.split('-')[0]?.trim() ?? network.subnet.replace(/\/.*/, '');
    return role === undefined || selector === undefined
      ? []
      : [{ name, role, class: name, address, disk: { serial: 'any' } }];
  });
  const keyOf = ({ role, class: of, patches }: MachineSpec) => JSON.stringify([role, of, patches]);
  return [...new Map([...ofClasses, ...machines].map((machine) => [keyOf(machine), machine])).values()];
}
