import type { ObjectReference } from '../catalog/component.ts';
import type { ReadyRule } from '../catalog/ready-rule.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { digList, digText, type KubeObject, nameOf } from '../kube/kube-object.ts';
import type { Readiness } from '../kube/readiness.ts';
import { objectReadiness } from './object-readiness.ts';

export type ObjectStatus = Readiness & { readonly since?: string };

/** Adds the time of the last readiness transition, or else the creation time. */
export function objectStatusOf(object: KubeObject, is: Readiness): ObjectStatus {
  const condition = digList(object, 'status', 'conditions').find((one) =>
    /^(Ready|Available)$/.test(digText(one, 'type') ?? ''),
  );
  const since = digText(condition, 'lastTransitionTime') ?? digText(object, 'metadata', 'creationTimestamp');
  return is.kind === 'ready' || since === undefined ? is : { ...is, since };
}

/**
 * Reads whether all of these objects exist and are ready. Otherwise reports one that is not, preferring a stalled one.
 */
export async function readObjects(
  references: readonly ObjectReference[],
  client: Pick<KubeClient, 'get'>,
  signal?: AbortSignal,
  rules: readonly ReadyRule[] = [],
): Promise<ObjectStatus> {
  const found = await Promise.all(
    references.map(async ({ apiVersion, kind, name, namespace }): Promise<ObjectStatus> => {
      const object = await client.get(apiVersion, kind, name, namespace, signal);
      if (object !== undefined) return objectStatusOf(object, objectReadiness(object, rules));
      const metadata = { name, ...(namespace === undefined ? {} : { namespace }) };
      return { kind: 'waiting', reason: `${nameOf({ kind, metadata })} not found` };
    }),
  );
  return (
    found.find(({ kind }) => kind === 'stalled') ?? found.find(({ kind }) => kind !== 'ready') ?? { kind: 'ready' }
  );
}

export const referenceTo = ({ apiVersion, kind, metadata: { name, namespace } }: KubeObject): ObjectReference => ({
  apiVersion,
  kind,
  name,
  ...(namespace === undefined ? {} : { namespace }),
});
