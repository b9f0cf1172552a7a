import { readFileSync } from 'node:fs';

/** Facts about an upstream chart or manifest, rendered with our values. */
export interface ChartFacts {
  readonly version: string;
  readonly images: readonly string[];
  /** Its CRDs, workloads, certificates and namespaces. */
  readonly objects: readonly { readonly kind: string; readonly name: string }[];
  /** The dashboards that we refer to, as `NAMESPACE/CONFIGMAP/KEY`. */
  readonly dashboards: readonly string[];
  /** Some of its pods exceed the `baseline` Pod Security level. */
  readonly needsPrivileged: boolean;
  /** Whether a path is one of its values, or lies inside a free-form value. */
  readonly hasValue: (path: readonly string[]) => boolean;
}

/** Reads the facts of a component from `test/catalog/charts`. */
export function chartFacts(component: string): ChartFacts {
  const text = readFileSync(new URL(`charts/${component}.txt`, import.meta.url), 'utf8');
  const lines = text.split('\n').map((line) => line.split(' '));
  const all = (key: string) => lines.filter(([first]) => first === key).map(([, ...rest]) => rest);
  const values = new Map(all('value').map(([path = '', open]) => [path, open === '*']));
  const pathOf = (keys: readonly string[]) => keys.map((key) => key.replaceAll('.', '\\.')).join('.');
  return {
    version: all('version')[0]?.[0] ?? '',
    images: all('image').map(([image = '']) => image),
    objects: all('object').map(([kind = '', name = '']) => ({ kind, name })),
    dashboards: all('dashboard').flat(),
    needsPrivileged: all('needs').length > 0,
    hasValue: (path) =>
      values.has(pathOf(path)) || path.some((_, length) => values.get(pathOf(path.slice(0, length))) === true),
  };
}
