import type { KubeObject } from '../kube/kube-object.ts';

/** A field that differs. A side is absent if the field is not set there. */
export interface FieldDifference {
  readonly field: string;
  readonly runs?: string;
  readonly wanted?: string;
}

/** Fields that the API server and Flux maintain. */
const bookkeeping =
  /^(status\b|metadata\.(managedFields|resourceVersion|generation|labels\.kustomize\.toolkit\.fluxcd\.io\/))/;

/** Compares two versions of an object. String Helm values are hidden, because any of them may be a password. */
export function diffFields(runs: KubeObject, wanted: KubeObject): readonly FieldDifference[] {
  const [before, after] = [new Map(leavesOf(runs, '')), new Map(leavesOf(wanted, ''))];
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((field) => !bookkeeping.test(field) && before.get(field) !== after.get(field))
    .map((field) => ({
      field,
      ...(before.has(field) ? { runs: show(field, before.get(field)) } : {}),
      ...(after.has(field) ? { wanted: show(field, after.get(field)) } : {}),
    }));
}

const show = (field: string, value: unknown) =>
  typeof value === 'string' && field.includes('.values.') ? '(a text)' : String(value);

function leavesOf(value: unknown, path: string): (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null) return [[path.slice(1), value]];
  return Object.entries(value).flatMap(([key, inner]) =>
    leavesOf(inner, Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`),
  );
}
