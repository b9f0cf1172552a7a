import { isDeepStrictEqual } from 'node:util';
import type { KubeObject, ObjectMeta } from '../../../cluster/kube/kube-object.ts';
import type { KindInfo } from './kube-kinds.ts';

/** Options of a write request. */
export interface Write {
  readonly manager: string;
  readonly subresource?: 'status';
  readonly dryRun?: boolean;
}

export const hasFinalizers = ({ metadata }: KubeObject) =>
  Array.isArray(metadata['finalizers']) && metadata['finalizers'].length > 0;

/** The part of an object that a write may change: everything except the status, or only the status. */
export function partOf(kind: KindInfo, object: KubeObject, by: Write): KubeObject {
  const { status, ...rest } = object;
  if (by.subresource === 'status') {
    return { apiVersion: object.apiVersion, kind: object.kind, metadata: { name: object.metadata.name }, status };
  }
  return kind.hasStatus ? rest : object;
}

const ownByServer = ['uid', 'resourceVersion', 'generation', 'creationTimestamp', 'deletionTimestamp'];

/** The metadata fields that only the server sets. */
export const serverPart = (metadata: ObjectMeta | undefined) =>
  Object.fromEntries(Object.entries(metadata ?? {}).filter(([name]) => ownByServer.includes(name)));

/** The metadata fields that a client may set. */
export const userPart = (metadata: ObjectMeta) =>
  Object.fromEntries(
    Object.entries(metadata).filter(([name]) => ![...ownByServer, 'managedFields', 'selfLink'].includes(name)),
  ) as ObjectMeta;

/** Removes fields whose value is `undefined`. */
export const stripped = (object: KubeObject): KubeObject =>
  Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as KubeObject;

/** Adds what the API server sets: uid, creation time, generation, and a Namespace's label and phase. */
export function withServerFields(
  kind: KindInfo,
  desired: KubeObject,
  live: KubeObject | undefined,
  fresh: () => { uid: string; now: string },
): KubeObject {
  const content = ({ metadata: _, status: __, apiVersion: ___, ...rest }: KubeObject) => rest;
  const isChanged = live === undefined || !isDeepStrictEqual(content(desired), content(live));
  const counts = 'spec' in desired && kind.kind !== 'Namespace';
  const generation = (live?.metadata.generation ?? 0) + (isChanged ? 1 : 0);
  const identity = live === undefined ? fresh() : undefined;
  const object: KubeObject = {
    ...desired,
    metadata: {
      ...desired.metadata,
      ...(identity === undefined ? {} : { uid: identity.uid, creationTimestamp: identity.now }),
      ...(counts ? { generation } : {}),
    },
  };
  if (kind.kind !== 'Namespace' || kind.group !== '') return object;
  const labels = { ...object.metadata.labels, 'kubernetes.io/metadata.name': object.metadata.name };
  return { status: { phase: 'Active' }, ...object, metadata: { ...object.metadata, labels } };
}
