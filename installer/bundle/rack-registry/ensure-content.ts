import { readLockFile } from '../../../pxe/index.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { releaseImagesOf } from '../../../talos/index.ts';
import { bundleRequired, contentMissing } from '../bundle-faults.ts';
import { blobsOf, findEntry, mergeEntries } from '../content.ts';
import { listNeeds, lockPathOf } from '../needs/list-needs.ts';
import { machineNeeds } from '../needs/machine-needs.ts';
import { architecturesOf } from '../needs/need.ts';
import { type RegistryAccess, readRegistries } from './read-registries.ts';

type Rack = Pick<OpenRack, 'options' | 'ports' | 'secrets'>;

export const registryAccessOf = ({ options, ports, secrets }: Rack): RegistryAccess & Pick<Rack['ports'], 'clock'> => ({
  spec: options.rackFile.spec,
  secrets,
  openHttp: ports.openHttp,
  clock: ports.clock,
});

/**
 * Checks that the bundle and the control planes of an air-gapped rack together have everything, or only what the machines
 * themselves run on these Talos releases. With `bundleOnly`, the control planes are about to be wiped. Fault `installer/bundle-incomplete`.
 */
export async function ensureContent(
  rack: Rack,
  scope: 'all' | { readonly releases: readonly string[] },
  { bundleOnly = false } = {},
): Promise<void> {
  const { options, ports } = rack;
  const { spec } = options.rackFile;
  if (spec.airGap === undefined) return;
  if (bundleOnly && options.bundle === undefined)
    throw bundleRequired({ why: 'it wipes the registry on the control planes' });
  const lock = await readLockFile(ports.files, lockPathOf(options));
  const needs =
    scope === 'all'
      ? await listNeeds(options, [], ports)
      : scope.releases.flatMap((one) => machineNeeds(spec, lock, one));
  const { replicas, catalog } = bundleOnly
    ? { replicas: [], catalog: undefined }
    : await readRegistries(registryAccessOf(rack), options.stop);
  const [held, bundled] = [catalog?.entries ?? [], options.bundle?.content()];
  const [entries, inRack] = [
    mergeEntries(held, bundled?.entries ?? []),
    new Set(blobsOf(held).map(({ digest }) => digest)),
  ];
  const missing = needs
    .filter(({ kind }) => kind !== 'file')
    .flatMap(({ name }) => {
      const entry = findEntry(entries, name);
      if (entry === undefined) return name;
      const architectures = architecturesOf(spec).filter((one) => entry.lacks.includes(one));
      if (architectures.length > 0) return `${name} for ${architectures.join(' and ')}`;
      const absent = entry.blobs.find(({ digest }) => !inRack.has(digest) && bundled?.has(digest) !== true);
      return absent === undefined ? [] : `${name}: the blob ${absent.digest}, which is in the base bundle`;
    });
  if (missing.length === 0) return;
  const unread =
    catalog === undefined
      ? replicas.flatMap(({ machine, status }) => ('why' in status ? `${machine}: ${status.why}` : []))
      : [];
  throw contentMissing({ missing: [...new Set(missing)], unread });
}

/**
 * Checks the content for a Talos upgrade through these releases. A new pause image must come from a bundle if there is
 * one control plane, because its registry cannot start without that image. Fault `installer/bundle-required`.
 */
export async function ensureUpgradeContent(
  rack: Rack,
  running: readonly string[],
  releases: readonly string[],
): Promise<void> {
  const { rackFile, bundle } = rack.options;
  const { airGap, machines } = rackFile.spec;
  if (airGap === undefined) return;
  await ensureContent(rack, { releases });
  if (machines.filter(({ role }) => role === 'controlplane').length > 1) return;
  const { talosImages } = await readLockFile(rack.ports.files, lockPathOf(rack.options));
  const pauseOf = (release: string) => (releaseImagesOf(release) ?? talosImages[release])?.['pause'] ?? '';
  const served = bundle?.content();
  const isServed = (image: string) =>
    findEntry(served?.entries ?? [], image)?.blobs.every(({ digest }) => served?.has(digest));
  const absent = releases
    .map(pauseOf)
    .find((image) => running.some((one) => pauseOf(one) !== image) && !isServed(image));
  if (absent !== undefined)
    throw bundleRequired({ why: `the only control plane cannot start its registry without ${absent}` });
}
