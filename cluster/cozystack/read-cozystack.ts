import type { LayerNode } from '../delivery/evaluate-platform.ts';
import { type ObjectStatus, objectStatusOf } from '../delivery/read-objects.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { digList, digText, type KubeObject } from '../kube/kube-object.ts';
import { readiness } from '../kube/readiness.ts';
import { rootPackage } from './cozystack-package.ts';

/** The HelmRelease of the root Package, which creates all other Packages. */
const root = { namespace: 'cozy-system', name: 'cozystack-platform' };
const helm = ['helm.toolkit.fluxcd.io/v2', 'HelmRelease'] as const;

/**
 * Reads Cozystack's HelmReleases as layers, plus each Package that has not created its releases yet. A ready Package
 * only means that its releases exist. Each list is read after the object that populates it, so that a partial list is
 * never taken as complete.
 */
export async function readCozystack(client: Pick<KubeClient, 'get' | 'list'>, signal?: AbortSignal) {
  const first = await client.get(...helm, root.name, root.namespace, signal);
  const packages = await client.list(rootPackage.apiVersion, rootPackage.kind, undefined, signal);
  const releases = (await client.list(...helm, undefined, signal)).filter(
    (one) => packageOf(one) !== undefined && idOf(one.metadata) !== idOf(root),
  );
  const objects = [
    ...packages.filter((one) => readiness(one).kind !== 'ready'),
    ...(first === undefined ? [] : [first]),
    ...releases,
  ];
  const readings = new Map<string, ObjectStatus>(
    objects.map((one) => [idOf(one.metadata), objectStatusOf(one, readiness(one))]),
  );
  const layers = objects.map(layerOf);
  if (first === undefined) {
    layers.push({ id: idOf(root), component: { title: rootPackage.name }, needs: [rootPackage.name] });
    readings.set(idOf(root), { kind: 'waiting', reason: `HelmRelease ${idOf(root)} not found` });
  }
  return { layers, readings };
}

/** The releases of tenant services belong to no Package. */
const packageOf = ({ metadata }: KubeObject) => metadata.labels?.['cozystack.io/package'];

const idOf = (named: unknown) => [digText(named, 'namespace'), digText(named, 'name')].filter(Boolean).join('/');

const layerOf = (object: KubeObject): LayerNode => ({
  id: idOf(object.metadata),
  component: { title: packageOf(object) ?? object.metadata.name },
  needs: digList(object, 'spec', 'dependsOn').map(idOf),
});
