import type { KubeClient } from './kube-client.ts';
import { dig, digList, digText, type KubeObject } from './kube-object.ts';

/**
 * The taint by which an administrator declares that a machine is off and stays off. Kubernetes then deletes its pods
 * and detaches its volumes, so that both can move (kubernetes.io, Non-graceful node shutdown).
 */
const taint = { key: 'node.kubernetes.io/out-of-service', value: 'nodeshutdown', effect: 'NoExecute' };

export const isOutOfService = (node: KubeObject): boolean => digList(node, 'spec', 'taints').some(isTheTaint);

const isTheTaint = (one: unknown) => dig(one, 'key') === taint.key;

/** Adds or removes the taint and keeps all others. Throws `kube/unavailable` if the Node is modified concurrently. */
export async function setOutOfService(
  client: Pick<KubeClient, 'get' | 'change'>,
  name: string,
  isOut: boolean,
  signal?: AbortSignal,
): Promise<void> {
  const node = await client.get('v1', 'Node', name, undefined, signal);
  if (node === undefined || isOutOfService(node) === isOut) return;
  // Kubernetes treats the taint list as one value, and its own controllers also write it.
  const others = digList(node, 'spec', 'taints').filter((one) => !isTheTaint(one));
  const { resourceVersion } = node.metadata;
  const metadata = { name, ...(resourceVersion === undefined ? {} : { resourceVersion }) };
  const taints = isOut ? [...others, taint] : others;
  await client.change({ apiVersion: 'v1', kind: 'Node', metadata, spec: { taints } }, signal);
}

/** Lists the volumes that have a VolumeAttachment for the node. */
export async function volumesOn(client: KubeClient, name: string, signal?: AbortSignal): Promise<readonly string[]> {
  const attachments = await client.list('storage.k8s.io/v1', 'VolumeAttachment', undefined, signal);
  return attachments
    .filter((one) => dig(one, 'spec', 'nodeName') === name)
    .map((one) => digText(one, 'spec', 'source', 'persistentVolumeName') ?? one.metadata.name);
}

/** The boot ID, which changes on every boot; `undefined` if the kubelet does not report one. */
export function bootIdOf(node: KubeObject): string | undefined {
  const id = dig(node, 'status', 'nodeInfo', 'bootID');
  return typeof id === 'string' && id !== '' ? id : undefined;
}
