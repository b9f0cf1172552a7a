import type { KubeObject, VolumeClass } from '../../../cluster/index.ts';
import { forPool } from '../../../core/rack-spec/pools-of.ts';

const namespace = 'kube-system';
const metadataOf = (name: string) => ({ name, namespace, labels: { 'app.kubernetes.io/managed-by': 'rackwright' } });

export interface VolumeTestObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
}

export type VolumeTestObjects = Readonly<Record<'claim' | 'writer' | 'reader', VolumeTestObject>>;

/** Names the PVC and the two pods that test a pool. */
export function volumeTestObjects(pool: string): VolumeTestObjects {
  const name = forPool('rackwright-volume', pool);
  return {
    claim: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace },
    writer: { apiVersion: 'v1', kind: 'Pod', name: `${name}-writer`, namespace },
    reader: { apiVersion: 'v1', kind: 'Pod', name: `${name}-reader`, namespace },
  };
}

export const testPvc = ({ claim }: VolumeTestObjects, { name }: VolumeClass): KubeObject => ({
  ...{ apiVersion: claim.apiVersion, kind: claim.kind, metadata: metadataOf(claim.name) },
  spec: { storageClassName: name, accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '16Mi' } } },
});

const file = '/volume/written-by';

/** A pod that writes its own UID, a value that no earlier pod can have written. */
export const writerPod = (
  { claim, writer }: VolumeTestObjects,
  node: string | undefined,
  { image }: VolumeClass,
): KubeObject => testPod(node, { ...writer, claim, image, command: ['cp', '/own/uid', file] });

export const readerPod = (
  { claim, reader }: VolumeTestObjects,
  node: string | undefined,
  { image }: VolumeClass,
): KubeObject => testPod(node, { ...reader, claim, image, command: ['cat', file] });

interface VolumeTestPod {
  readonly name: string;
  readonly claim: VolumeTestObject;
  readonly image: string;
  readonly command: readonly string[];
}

const testPod = (node: string | undefined, { name, claim, image, command }: VolumeTestPod): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'Pod', metadata: metadataOf(name) },
  spec: {
    // Uses a selector instead of nodeName: WaitForFirstConsumer volumes are provisioned only after the scheduler picks
    // a node.
    ...(node === undefined ? {} : { nodeSelector: { 'kubernetes.io/hostname': node } }),
    ...{ restartPolicy: 'OnFailure', automountServiceAccountToken: false, enableServiceLinks: false },
    tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
    containers: [
      {
        ...{ name: 'proof', image, command },
        volumeMounts: [
          { name: 'volume', mountPath: '/volume' },
          { name: 'own', mountPath: '/own' },
        ],
      },
    ],
    volumes: [
      { name: 'volume', persistentVolumeClaim: { claimName: claim.name } },
      { name: 'own', downwardAPI: { items: [{ path: 'uid', fieldRef: { fieldPath: 'metadata.uid' } }] } },
    ],
  },
});
