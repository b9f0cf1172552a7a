import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import type { KubeObject } from '../../cluster/kube/kube-object.ts';

interface Definition {
  readonly spec: {
    readonly group: string;
    readonly names: { readonly kind: string };
    readonly versions: readonly { readonly name: string; readonly schema: { readonly openAPIV3Schema: object } }[];
  };
}

/** Upstream CustomResourceDefinitions, without descriptions. */
const folder = new URL('definitions/', import.meta.url);

const schemas = new Map<string, () => z.ZodType>();
for (const name of readdirSync(folder)) {
  const { spec } = parse(readFileSync(new URL(name, folder), 'utf8')) as Definition;
  for (const { name: version, schema } of spec.versions) {
    let read: z.ZodType | undefined;
    schemas.set(`${spec.group}/${version} ${spec.names.kind}`, () => {
      read ??= z.fromJSONSchema(strictSchema(schema.openAPIV3Schema) as Parameters<typeof z.fromJSONSchema>[0]);
      return read;
    });
  }
}

/** Makes unknown fields an error. The API server prunes them silently. */
function strictSchema(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(strictSchema);
  if (typeof schema !== 'object' || schema === null) return schema;
  const inner = Object.fromEntries(
    Object.entries(schema)
      .filter(([key]) => !key.startsWith('x-'))
      .map(([key, value]) => [key, strictSchema(value)]),
  );
  // A branch that constrains an object without listing all of its fields. zod treats it as an object only if it has a
  // type.
  const { required, type, properties } = inner;
  if (Array.isArray(required) && type === undefined) {
    const named = Object.fromEntries(required.map((name: string) => [name, {}]));
    return { ...inner, type: 'object', properties: { ...named, ...(properties as object | undefined) } };
  }
  const isOpen = 'additionalProperties' in inner || 'x-kubernetes-preserve-unknown-fields' in schema;
  return 'properties' in inner && !isOpen ? { ...inner, additionalProperties: false } : inner;
}

/** Validates an object against its CRD. Returns `undefined` if there is no CRD for its kind. */
export function crdProblems(object: KubeObject): readonly string[] | undefined {
  const schema = schemas.get(`${object.apiVersion} ${object.kind}`)?.();
  if (schema === undefined) return undefined;
  // The API server validates metadata itself.
  const result = schema.safeParse({ ...object, metadata: {} });
  return result.success ? [] : result.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
}
