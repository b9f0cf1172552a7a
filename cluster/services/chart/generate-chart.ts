import { createHash } from 'node:crypto';
import type { PlatformFacts } from '../../catalog/platform-facts.ts';
import { withPinnedImages } from '../../charts/pins.ts';
import { type TreeFile, treeFile } from '../../delivery/tree-file.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import type { ServiceChart } from '../service-kind.ts';
import { uniqueNamesGuard } from '../values/list-rule.ts';
import { defaultValues, valuesSchema } from '../values/values-schema.ts';
import { changeGuard } from './change-guard.ts';
import { isRemovable, templateText } from './template-text.ts';

/** A Helm chart generated for one rack. */
export interface GeneratedChart {
  readonly name: string;
  /** Derived from the files, so that Flux fetches the chart again exactly when it changes. */
  readonly version: string;
  /** In a folder named after the chart. */
  readonly files: readonly TreeFile[];
}

export function generateChart(chart: ServiceChart, facts: PlatformFacts): GeneratedChart {
  const { id: name, purpose: description } = chart;
  const values = Object.fromEntries(Object.keys(chart.values).map((key) => [key, `{{ $.Values.${key} }}`]));
  const objects = chart.objects({
    name: '{{ $.Release.Name }}',
    namespace: '{{ $.Release.Namespace }}',
    values,
    facts,
  });
  const guard = changeGuard(chart.values);
  const files = [
    treeFile(`${name}/values.yaml`, [], [defaultValues(chart.values, facts)]),
    { path: `${name}/values.schema.json`, text: `${JSON.stringify(valuesSchema(chart.values, facts), null, 2)}\n` },
    {
      path: `${name}/templates/objects.yaml`,
      text: templateText(
        withPinnedImages(objects, facts.pins).map((one) => (isRemovable(one) ? one : withKeepPolicy(one))),
      ),
    },
    ...(guard === undefined ? [] : [{ path: `${name}/templates/installed.yaml`, text: guard }]),
    ...Object.entries(chart.values).flatMap(([key, { hasUniqueNames }]) =>
      hasUniqueNames ? { path: `${name}/templates/unique-${key}.yaml`, text: uniqueNamesGuard(key) } : [],
    ),
  ];
  const hash = createHash('sha256')
    .update(JSON.stringify([description, files]))
    .digest('hex');
  const version = `1.0.0-${name}-${hash.slice(0, 12)}`;
  const about = treeFile(`${name}/Chart.yaml`, [], [{ apiVersion: 'v2', name, description, version }]);
  return { name, version, files: [about, ...files] };
}

/** Keeps the object on uninstall. Renaming or deleting a release would otherwise delete its database. */
const withKeepPolicy = (object: KubeObject): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, 'helm.sh/resource-policy': 'keep' } },
});
