import { readdirSync, readFileSync } from 'node:fs';
import type { Chart, Component } from '../../../cluster/catalog/component.ts';
import { type KubeObject, parseManifests } from '../../../cluster/index.ts';
import { chartFacts } from '../../catalog/chart-facts.ts';
import type { SourceFiles } from '../flux-controllers/start-flux-source.ts';

const folder = new URL('../../catalog/definitions/', import.meta.url);
export const definitions = readdirSync(folder).flatMap((name) =>
  parseManifests(readFileSync(new URL(name, folder), 'utf8'), name),
);

/** A workload with one pod, or one pod per node. With the label `broken` it never becomes ready. */
export function workload(
  kind: string,
  name: string,
  namespace: string,
  labels = {},
  images: readonly string[] = ['none'],
): KubeObject {
  const template = {
    metadata: { labels: { name, ...labels } },
    spec: { containers: images.map((image, at) => ({ name: `main-${at}`, image })) },
  };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name, namespace },
    spec: { selector: { matchLabels: { name } }, template },
  };
}

/** Stubs for the objects of the real chart, by kind and name. CRDs are the real ones, for the kinds that we create. */
function objectsOf(id: string, namespace: string): readonly KubeObject[] {
  return chartFacts(id).objects.flatMap(({ kind, name }): KubeObject[] => {
    const ofCertManager = (spec: object) => [
      { apiVersion: 'cert-manager.io/v1', kind, metadata: { name, namespace }, spec },
    ];
    if (kind === 'CustomResourceDefinition') return definitions.filter(({ metadata }) => metadata.name === name);
    if (kind === 'Namespace') return [];
    if (kind === 'Issuer') return ofCertManager({ selfSigned: {} });
    if (kind === 'Certificate') return ofCertManager({ secretName: name, issuerRef: { name } });
    return [workload(kind, name, namespace)];
  });
}

const textOf = (objects: readonly object[]) => objects.map((one) => `---\n${JSON.stringify(one)}\n`).join('');
const isDefinition = ({ kind }: KubeObject) => kind === 'CustomResourceDefinition';

/**
 * A stub for a component's chart. It reports its version and values in a ConfigMap, and fails if the value `refuse` is
 * set.
 */
export function stubChart(id: string, { name, version }: Chart): SourceFiles {
  const objects = objectsOf(id, '{{ .Release.Namespace }}');
  return {
    [`${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: ${version}\nappVersion: ${version}\n`,
    ...(objects.some(isDefinition) ? { [`${name}/crds/all.yaml`]: textOf(objects.filter(isDefinition)) } : {}),
    [`${name}/templates/objects.yaml`]: textOf(objects.filter((one) => !isDefinition(one))),
    [`${name}/templates/given.yaml`]: `{{ with .Values.refuse }}{{ fail . }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata: { name: ${id}-given }
data: { version: {{ quote .Chart.AppVersion }}, values: {{ toJson .Values | quote }} }
`,
  };
}

/** A stub for a component's manifest. If the component also has a chart, the manifest holds only CRDs. */
export function stubManifest({ id, chart, namespace }: Component): string {
  const name =
    chartFacts(id).objects.find(({ kind }) => kind === 'Namespace')?.name ?? namespace?.name ?? 'kube-system';
  const fetched = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `${id}-fetched`, namespace: name } };
  const objects = objectsOf(id, name);
  if (chart !== undefined) return textOf([fetched, ...objects.filter(isDefinition)]);
  const space = name === 'kube-system' ? [] : [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }];
  return textOf([...space, fetched, ...objects]);
}
