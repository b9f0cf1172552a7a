import { dig, digList, digText, type KubeObject } from './kube-object.ts';

/**
 * Reads the image and readiness of a static pod from its mirror pod. An image change creates a new mirror pod with a
 * fresh status, so the readiness is never left over from the old image.
 */
export function podState(pod: KubeObject): { readonly image: string; readonly problem?: string } {
  const image = digText(digList(pod, 'spec', 'containers')[0], 'image') ?? '';
  const isReady = digList(pod, 'status', 'conditions').some(
    (one) => dig(one, 'type') === 'Ready' && dig(one, 'status') === 'True',
  );
  if (isReady) return { image };
  const waiting = digList(pod, 'status', 'containerStatuses').map((one) => dig(one, 'state', 'waiting'));
  const why = [digText(waiting[0], 'reason'), digText(waiting[0], 'message')].filter((part) => part !== undefined);
  return { image, problem: why.length === 0 ? 'is not ready' : `is not ready: ${why.join(': ')}` };
}

/** The kubelet version that a Node currently reports, such as `v1.34.1`. */
export const kubeletVersion = (node: KubeObject): string => digText(node, 'status', 'nodeInfo', 'kubeletVersion') ?? '';
