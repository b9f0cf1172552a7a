import type { KubeObject } from '../../../cluster/index.ts';

/** The fields of a Pod that the drain reads. */
export interface Pod extends KubeObject {
  readonly spec?: {
    readonly nodeName?: string;
    readonly volumes?: readonly {
      readonly emptyDir?: object;
      readonly persistentVolumeClaim?: { readonly claimName: string };
    }[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

interface Owner {
  readonly kind: string;
  readonly name: string;
  readonly uid?: string;
}

export const ownersOf = ({ metadata }: KubeObject): readonly Owner[] =>
  (metadata as { readonly ownerReferences?: readonly Owner[] }).ownerReferences ?? [];

export const podName = ({ metadata }: KubeObject): string => `${metadata.namespace ?? 'default'}/${metadata.name}`;

/** Whether `kubectl drain` would evict the pod: DaemonSet pods, static pods and finished pods are skipped. */
export function needsEviction(pod: Pod, node: string): boolean {
  if (pod.spec?.nodeName !== node || ['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')) return false;
  const isMirror = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  return !isMirror && !ownersOf(pod).some(({ kind }) => kind === 'DaemonSet' || kind === 'Node');
}
