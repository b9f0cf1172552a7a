import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'yaml';
import { dig, digList, digText, type KubeObject } from '../../../cluster/kube/kube-object.ts';
import type { KubeStore } from '../objects/kube-store.ts';
import type { Outcome } from './flux-reconcile.ts';

/** The API group of the CRDs in each component's chart. No chart is fetched or rendered. */
const crdGroups: Readonly<Record<string, string>> = {
  'cert-manager': 'cert-manager.io',
  linstor: 'piraeus.io',
  metallb: 'metallb.io',
  'snapshot-controller': 'snapshot.storage.k8s.io',
};

/** The condition that an operator sets on each kind once it is reconciled. */
const readyConditions: readonly (readonly [apiVersion: string, kind: string, condition: string])[] = [
  ['cert-manager.io/v1', 'Certificate', 'Ready'],
  ['cert-manager.io/v1', 'ClusterIssuer', 'Ready'],
  ['cert-manager.io/v1', 'Issuer', 'Ready'],
  ['piraeus.io/v1', 'LinstorCluster', 'Available'],
];

/**
 * Reconciles a HelmRelease with the messages of helm-controller 1.6. The source must be ready and the target namespace
 * must already exist.
 */
export function installRelease(release: KubeObject, store: KubeStore): Outcome {
  const of = (...path: string[]) => digText(release, 'spec', ...path) ?? '';
  const failed = (reason: string, message: string): Outcome => ({
    ready: false,
    status: {},
    conditions: [{ type: 'Ready', status: 'False', reason, message }],
  });
  const reference = dig(release, 'spec', 'chartRef') ?? dig(release, 'spec', 'chart', 'spec', 'sourceRef');
  const [kind, name] = [digText(reference, 'kind') ?? '', digText(reference, 'name') ?? ''];
  const { namespace } = release.metadata;
  const source = store.find('source.toolkit.fluxcd.io/v1', kind, name, namespace);
  if (digText(source, 'status', 'artifact', 'revision') === undefined) {
    return failed('SourceNotReady', `${kind} '${namespace ?? ''}/${name}' is not ready`);
  }
  const target = of('targetNamespace');
  if (store.find('v1', 'Namespace', target) === undefined) {
    const why = `failed to create: namespaces "${target}" not found`;
    return failed('InstallFailed', `Helm install failed for release ${target}/${of('releaseName')}: ${why}`);
  }
  const message = `Helm install succeeded for release ${target}/${of('releaseName')}.v1`;
  const conditions = ['Ready', 'Released'].map((type) => ({
    ...{ type, status: 'True' as const },
    ...{ reason: 'InstallSucceeded', message },
  }));
  const doing = { reason: 'Progressing', message: "Running 'install' action" };
  return {
    ready: true,
    status: {},
    conditions,
    inProgress: [
      { type: 'Reconciling', status: 'True', ...doing },
      { type: 'Ready', status: 'Unknown', ...doing },
    ],
  };
}

/** Simulates installed releases: creates their CRDs and marks their custom resources as reconciled at once. */
export function runInstalledReleases(store: KubeStore): void {
  const releases = store.all('helm.toolkit.fluxcd.io/v2', 'HelmRelease').filter((one) => hasCondition(one, 'Released'));
  for (const definition of releases.flatMap(({ metadata }) => crdsOf(metadata.name))) {
    const { apiVersion, kind, metadata } = definition;
    if (store.find(apiVersion, kind, metadata.name) === undefined) store.put(definition, 'helm');
  }
  for (const [apiVersion, kind, type] of readyConditions) {
    for (const object of store.all(apiVersion, kind).filter((one) => !hasCondition(one, type))) {
      store.put(
        { ...object, status: { conditions: [{ type, status: 'True', reason: type, message: '' }] } },
        'operator',
      );
    }
  }
}

const hasCondition = (object: KubeObject, type: string) =>
  digList(object, 'status', 'conditions').some((one) => dig(one, 'type') === type && dig(one, 'status') === 'True');

let read: readonly KubeObject[] | undefined;

/** The real CRDs from a component's chart, limited to the kinds that Rackwright creates. */
function crdsOf(component: string): readonly KubeObject[] {
  const group = crdGroups[component];
  if (group === undefined) return [];
  const folder = resolve('test/catalog/definitions');
  read ??= readdirSync(folder).map((name) => parse(readFileSync(resolve(folder, name), 'utf8')) as KubeObject);
  return read.filter((one) => digText(one, 'spec', 'group') === group);
}
