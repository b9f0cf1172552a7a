import { platformLayers, serviceCharts } from '../../../cluster/index.ts';
import type { Content, Entry } from '../../../core/oci-content.ts';
import type { Step } from '../../../core/plan/step.ts';
import { ownRegistry } from '../../../core/rack-spec/air-gap.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { fluxSourceRepository } from '../../../rack/file/with-air-gap.ts';
import { wasClusterFound } from '../../../rack/memory/found-cluster.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { encodeArtifact, type OciArtifact } from '../../artifact/encode-artifact.ts';
import { platformArtifact } from '../../artifact/platform-artifact.ts';
import { blobsOf, findEntry, mergeEntries } from '../content.ts';
import { localFilePrefix } from '../needs/file-needs.ts';
import { registryAccessOf } from './ensure-content.ts';
import { type RegistryUpdate, updateRegistries } from './update-registries.ts';

/** The rendered platform and its service charts, as tags of Flux's source. */
export async function platformContent(spec: RackSpec, tag: string, platform: OciArtifact): Promise<Content> {
  const artifacts = new Map([[tag, platform]]);
  for (const { version, files } of serviceCharts(spec))
    artifacts.set(version, await encodeArtifact(new Map(files.map(({ path, text }) => [path, Buffer.from(text)]))));
  const parts = new Map<string, Uint8Array>();
  const entries = [...artifacts].map(([version, { manifest, config, layer }]): Entry => {
    const describe = ({ mediaType, digest, bytes }: typeof manifest) => {
      parts.set(digest, bytes);
      return { mediaType, digest, size: bytes.length };
    };
    const blobs = blobsOf([{ blobs: [manifest, config, layer].map(describe) }]);
    return { name: `${ownRegistry}/${fluxSourceRepository}:${version}`, root: describe(manifest), blobs, lacks: [] };
  });
  return {
    entries,
    has: (digest) => parts.has(digest),
    async *stream(digest, start, end) {
      yield parts.get(digest)?.subarray(start, end) ?? new Uint8Array();
    },
  };
}

export interface LoadOptions extends Pick<RegistryUpdate, 'after' | 'concerns'> {
  /**
   * `update` moves existing tags to the bundle's content, and `repair` leaves them, because its bundle may be old.
   * `install` is an update that also provides the rendered platform as Flux's first source.
   */
  readonly use: 'install' | 'update' | 'repair';
}

/** Copies the bundle of this run to the control planes. Without one, it waits until they have copied from each other. */
export function loadBundle(
  rack: Pick<OpenRack, 'options' | 'ports' | 'secrets' | 'journal'>,
  { use, ...more }: LoadOptions,
): Step {
  const { bundle: server, rackFile } = rack.options;
  const { spec } = rackFile;
  const step = { ...more, id: 'registry/load' };
  if (server === undefined)
    return updateRegistries(
      { ...step, title: 'Wait until the registry on each control plane is complete' },
      registryAccessOf(rack),
    );
  const source = spec.flux?.source;
  // Once Flux runs, its source may have held the operator's own files, whose objects a bare platform would prune.
  const isFirst =
    use === 'install' && !rack.journal.pastOf('flux/hand-off').confirmed && !wasClusterFound(rack.journal);
  const tag =
    isFirst && source?.kind === 'OCIRepository' && !source.served && platformLayers(spec).length > 0
      ? source.tag
      : undefined;
  const change = async (held: readonly Entry[]) => {
    if (
      tag !== undefined &&
      findEntry(server.content().entries, `${ownRegistry}/${fluxSourceRepository}:${tag}`) === undefined
    )
      server.add(await platformContent(spec, tag, await platformArtifact(spec)));
    const isAdded = ({ name }: Entry) =>
      !name.startsWith(localFilePrefix) && (use !== 'repair' || !held.some((one) => one.name === name));
    return mergeEntries(held, server.content().entries.filter(isAdded));
  };
  return updateRegistries(
    { ...step, title: 'Copy the new content to the registry on each control plane', server, change },
    registryAccessOf(rack),
  );
}
