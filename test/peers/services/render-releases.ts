import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import {
  dig,
  digText,
  type KubeObject,
  parseManifests,
  renderServiceInstance,
  serviceCharts,
} from '../../../cluster/index.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { allServiceObjects, objectsIn, requiredServiceValues, serviceAddresses } from '../../catalog/all-services.ts';
import { rackWith } from '../../catalog/rack-with.ts';
import { buildHelm } from './build-helm.ts';

export const fullRack = rackWith({ profile: 'full', serviceAddresses });
const isRelease = ({ kind }: KubeObject) => kind === 'HelmRelease';
const charts = new WeakMap<RackSpec, ReturnType<typeof serviceCharts>>();

/**
 * Renders the HelmReleases among these objects with `helm template`. `edited` simulates values that were changed by
 * hand, and `installed` the ConfigMap of an earlier release, which `helm template` cannot look up.
 */
export async function renderReleases(
  objects: readonly KubeObject[],
  rack: RackSpec,
  edited = {},
  installed = {},
): Promise<KubeObject[]> {
  if (!charts.has(rack)) charts.set(rack, serviceCharts(rack));
  const [helm, cwd] = [await buildHelm(), await mkdtemp(join(tmpdir(), 'rackwright-helm-'))];
  const rendered: KubeObject[] = [];
  try {
    for (const release of objects.filter(isRelease)) {
      const chart = charts
        .get(rack)
        ?.find(({ name }) => `service-${name}` === digText(release, 'spec', 'chartRef', 'name'));
      if (chart === undefined) throw new Error(`${release.metadata.name} names no chart of the platform`);
      const values = JSON.stringify({ ...(dig(release, 'spec', 'values') as object), ...edited });
      for (const { path, text } of [...chart.files, { path: 'values.json', text: values }]) {
        await mkdir(dirname(join(cwd, path)), { recursive: true });
        const found = `(fromJson \`${JSON.stringify({ data: installed })}\`)`;
        await writeFile(join(cwd, path), text.replace(/\(lookup "v1" "ConfigMap" [^)]*"-installed"\)\)/, found));
      }
      const { name, namespace = '' } = release.metadata;
      const args = ['template', name, `./${chart.name}`, '--namespace', namespace, '--values', 'values.json'];
      const { stdout } = await promisify(execFile)(helm, args, { cwd, env: { HOME: cwd } });
      rendered.push(...parseManifests(stdout, name));
    }
    return rendered;
  } finally {
    await rm(cwd, { recursive: true });
  }
}

export const renderAllServices = (rack: RackSpec): Promise<KubeObject[]> =>
  renderReleases(allServiceObjects(rack), rack);

/** The objects that `service new KIND prod --tenant shop` writes. */
export function serviceInstance(
  kind: string,
  typed: Readonly<Record<string, string>> = {},
  name = 'prod',
): readonly KubeObject[] {
  const values = new Map([...(requiredServiceValues.get(kind) ?? []), ...Object.entries(typed)]);
  return objectsIn(renderServiceInstance({ kind, name, tenant: 'shop', values }, fullRack).files);
}
