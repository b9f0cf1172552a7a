import { agentLabel, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import type { KubeObject } from '../../../cluster/index.ts';

/** The fields of a Pod that the drain reads. */
export interface Pod extends KubeObject {
  readonly spec?: {
    readonly nodeName?: string;
    readonly tolerations?: readonly Toleration[];
    readonly volumes?: readonly {
      readonly name?: string;
      readonly ephemeral?: object;
      readonly emptyDir?: object;
      readonly persistentVolumeClaim?: { readonly claimName: string };
    }[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

interface Toleration {
  readonly key?: string;
  readonly operator?: string;
  readonly value?: string;
  readonly effect?: string;
}

interface Owner {
  readonly kind: string;
  readonly name: string;
  readonly uid?: string;
}

export const ownersOf = ({ metadata }: KubeObject): readonly Owner[] =>
  (metadata as { readonly ownerReferences?: readonly Owner[] }).ownerReferences ?? [];

export const podName = ({ metadata }: KubeObject): string => `${metadata.namespace ?? 'default'}/${metadata.name}`;

/**
 * Whether `kubectl drain` would evict the pod: DaemonSet pods, static pods and finished pods are skipped. So is the
 * cluster agent, which may be running this drain.
 */
export function needsEviction(pod: Pod, node: string): boolean {
  if (pod.spec?.nodeName !== node || ['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')) return false;
  if (pod.metadata.namespace === rackwrightNamespace && pod.metadata.labels?.[agentLabel[0]] === agentLabel[1])
    return false;
  const isMirror = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  return !isMirror && !ownersOf(pod).some(({ kind }) => kind === 'DaemonSet' || kind === 'Node');
}

/** Whether the scheduler may place the pod on a cordoned node. */
export const toleratesCordon = ({ spec }: Pod): boolean =>
  (spec?.tolerations ?? []).some(({ key = '', operator, value = '', effect = '' }) => {
    if (effect !== '' && effect !== 'NoSchedule') return false;
    return key === '' ? operator === 'Exists' : key === 'node.kubernetes.io/unschedulable' && value === '';
  });

/** The pod's PersistentVolumeClaims as `NAMESPACE/NAME`. A generic ephemeral volume has one named `POD-VOLUME`. */
export const volumeClaimsOf = ({ metadata, spec }: Pod): readonly string[] =>
  (spec?.volumes ?? []).flatMap(({ name, ephemeral, persistentVolumeClaim }) => {
    const claim = ephemeral === undefined ? persistentVolumeClaim?.claimName : `${metadata.name}-${name}`;
    return claim === undefined ? [] : [`${metadata.namespace ?? 'default'}/${claim}`];
  });
