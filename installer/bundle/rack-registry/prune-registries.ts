import { digList, digText, type KubeObject } from '../../../cluster/index.ts';
import type { Entry } from '../../../core/oci-content.ts';
import { ownRegistry } from '../../../core/rack-spec/air-gap.ts';
import { readLockFile } from '../../../pxe/index.ts';
import { fluxSourceRepository } from '../../../rack/file/with-air-gap.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { findEntry } from '../content.ts';
import { listNeeds, lockPathOf } from '../needs/list-needs.ts';
import { machineNeeds } from '../needs/machine-needs.ts';

/**
 * Returns a filter for the entries that an air-gapped rack still uses: those of the rack file and of `releases`, those of
 * the versions that its nodes run, the images of its pods, and what Flux's sources refer to.
 */
export async function readUsedEntries(
  { options, ports, cluster }: Pick<OpenRack, 'options' | 'ports' | 'cluster'>,
  releases: readonly string[],
): Promise<(entries: readonly Entry[]) => Entry[]> {
  const { spec } = options.rackFile;
  const list = (apiVersion: string, kind: string) =>
    cluster.kube((client) => client.list(apiVersion, kind, undefined, options.stop));
  const [nodes, pods] = [await list('v1', 'Node'), await list('v1', 'Pod')];
  const sources = await list('source.toolkit.fluxcd.io/v1', 'OCIRepository');
  const lock = await readLockFile(ports.files, lockPathOf(options));
  const versions = new Set(
    nodes.map((node) =>
      ['osImage', 'kubeletVersion']
        .map((key) => /v\d[^\s)]*/.exec(digText(node, 'status', 'nodeInfo', key) ?? '')?.[0])
        .join(),
    ),
  );
  const running = [...versions].flatMap((both) => {
    const [talos, kubernetes] = both.split(',');
    return machineNeeds(
      { ...spec, kubernetes: { version: kubernetes || spec.kubernetes.version } },
      lock,
      talos || undefined,
    );
  });
  const references = [
    ...[...(await listNeeds(options, releases, ports)), ...running].map(({ name }) => name),
    ...pods.flatMap(imagesOf),
    ...sources.map(referenceOf),
  ];
  return (entries) => {
    const used = new Set([...new Set(references)].map((reference) => findEntry(entries, reference)));
    // Files are small, and only the contents of Flux's source tell which of them it uses.
    const isKept = (name: string) =>
      name.startsWith(`${ownRegistry}/files/`) || name.startsWith(`${ownRegistry}/${fluxSourceRepository}:`);
    return entries.filter((entry) => used.has(entry) || isKept(entry.name));
  };
}

const imagesOf = (pod: KubeObject): string[] =>
  ['containers', 'initContainers']
    .flatMap((key) => digList(pod, 'spec', key))
    .flatMap((one) => digText(one, 'image') ?? []);

function referenceOf(source: KubeObject): string {
  const repository = (digText(source, 'spec', 'url') ?? '').replace(/^oci:\/\/[^/]+/, ownRegistry);
  const digest = digText(source, 'spec', 'ref', 'digest');
  return `${repository}:${digText(source, 'spec', 'ref', 'tag') ?? 'latest'}${digest === undefined ? '' : `@${digest}`}`;
}
