import { parseAllDocuments } from 'yaml';
import { dig, digList, digText } from '../../cluster/kube/kube-object.ts';
import { releaseImagesOf } from '../../talos/index.ts';
import type { NodeConfig } from '../config/node-config.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { pace } from '../time/pace.ts';
import { sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import { isInRack, pullFrom } from './pull-from.ts';

const parsed = new WeakMap<NodeConfig, readonly unknown[]>();

export function documentsOf(config: NodeConfig): readonly unknown[] {
  const documents = parsed.get(config) ?? parseAllDocuments(config.text).map((one) => one.toJS() as unknown);
  parsed.set(config, documents);
  return documents;
}

/** The API roots for a registry. An entry for the host replaces `*`, and the registry itself is last unless it is skipped. */
function rootsFor(host: string, config: NodeConfig | undefined): string[] {
  const documents = config === undefined ? [] : documentsOf(config);
  const entryFor = (name: string) =>
    documents.find((one) => dig(one, 'kind') === 'RegistryMirrorConfig' && dig(one, 'name') === name) ??
    dig(documents[0], 'machine', 'registries', 'mirrors', name);
  const mirror = entryFor(host) ?? entryFor('*');
  const roots = digList(mirror, 'endpoints').map((one) => {
    const url = digText(one, 'url') ?? String(one);
    return (dig(one, 'overridePath') ?? dig(mirror, 'overridePath')) === true ? url : `${url}/v2`;
  });
  return dig(mirror, 'skipFallback') === true ? roots : [...roots, `https://${host}/v2`];
}

/** Pulls an image once, unless the node's disk has it. Returns whether the node has it now. */
export async function pullImage(node: TalosNode, reference: string): Promise<boolean> {
  const { pulls, machine } = node.host;
  if (pulls === undefined) return true;
  const install = node.systemDisk?.install;
  if (install?.pulled?.has(reference) === true) return true;
  const [, path = '', tag = 'latest', digest] = /^(.*?)(?::([\w.-]+))?(?:@(.+))?$/.exec(reference) ?? [];
  const [, host = 'docker.io', name = ''] = /^(?:([^/]*[.:][^/]*)\/)?(.*)$/.exec(path) ?? [];
  const repository = host === 'docker.io' && !name.includes('/') ? `library/${name}` : name;
  const roots = rootsFor(host, node.config);
  const from = await pullFrom(roots, repository, digest ?? tag, `?ns=${host}`);
  pulls.record({ machine: machine.name, reference, from, leftRack: from === undefined && !roots.every(isInRack) });
  if (from !== undefined && install !== undefined) install.pulled = (install.pulled ?? new Set()).add(reference);
  return from !== undefined;
}

/** Retries until the node has these images. Returns false if it goes down first. */
export async function pullImages(
  node: TalosNode,
  references: readonly (string | undefined)[],
  signal: AbortSignal,
): Promise<boolean> {
  for (const reference of node.host.pulls === undefined ? [] : references)
    while (reference !== undefined && !(await pullImage(node, reference)))
      if (!(await sleepUnlessAborted(pace.pullInstaller, node.host.clock, signal))) return false;
  return true;
}

/** A default image of the Talos release that the node runs, such as `etcd`. */
export const releaseImage = ({ version }: TalosNode, name: string): string | undefined =>
  releaseImagesOf(version)?.[name];

export const kubeletImage = (config: NodeConfig): string | undefined =>
  digText(documentsOf(config)[0], 'machine', 'kubelet', 'image') ??
  digText(
    documentsOf(config).find((one) => dig(one, 'kind') === 'KubeletConfig'),
    'image',
  );
