import type { z } from 'zod';
import type { CallOptions } from '../../wire/call-deadline.ts';
import type { CosiCalls } from '../calls/cosi-calls.ts';
import { listIfSupported } from '../list-if-supported.ts';
import type { CosiResource } from './cosi-resource.ts';
import type { TypedKind } from './resource-kinds.ts';
import { throttleParsing } from './throttle-parsing.ts';

export type TypedResource<Spec> = CosiResource & { readonly spec: Spec };

export type TypedList<Spec> =
  | {
      readonly kind: 'listed';
      readonly resources: readonly TypedResource<Spec>[];
      /** Resources that do not match the schema, each as its ID and the location of the mismatch. */
      readonly unreadable: readonly string[];
    }
  | { readonly kind: 'not-supported' };

/** Validating one resource costs about as much as parsing this many bytes. */
const validationCostBytes = 512;

/** Results by parsed spec. `SpecCache` returns the same frozen object for the same text, which is validated once. */
const validated = new WeakMap<object, { readonly schema: z.ZodType; readonly data: unknown }>();

/** Lists and validates all resources of a type, including those that are tearing down (see `phase`). */
export async function listTyped<Spec extends z.ZodType>(
  client: Pick<CosiCalls, 'cosiList'>,
  kind: TypedKind<Spec>,
  options: CallOptions = {},
): Promise<TypedList<z.output<Spec>>> {
  const listed = await listIfSupported(client, kind, options);
  if (listed.kind === 'not-supported') return listed;
  const resources: TypedResource<z.output<Spec>>[] = [];
  const unreadable: string[] = [];
  for (const resource of listed.resources) {
    const earlier = validated.get(resource.spec as object);
    if (earlier?.schema === kind.spec) {
      resources.push({ ...resource, spec: earlier.data as z.output<Spec> });
      continue;
    }
    await throttleParsing(validationCostBytes);
    const parsed = kind.spec.safeParse(resource.spec);
    if (parsed.success) {
      if (resource.spec instanceof Object) validated.set(resource.spec, { schema: kind.spec, data: parsed.data });
      resources.push({ ...resource, spec: parsed.data });
      continue;
    }
    const [issue] = parsed.error.issues;
    unreadable.push(`${resource.id} at ${issue?.path.join('.') || 'the top level'}: ${issue?.message ?? ''}`);
  }
  return { kind: 'listed', resources, unreadable };
}

/**
 * Lists the valid resources of a type, excluding those that are tearing down. Returns `undefined` if this Talos version
 * lacks the type.
 */
export async function listPresent<Spec extends z.ZodType>(
  client: Pick<CosiCalls, 'cosiList'>,
  kind: TypedKind<Spec>,
  options: CallOptions = {},
): Promise<readonly TypedResource<z.output<Spec>>[] | undefined> {
  const listed = await listTyped(client, kind, options);
  return listed.kind === 'listed' ? listed.resources.filter(isPresent) : undefined;
}

export const isPresent = ({ phase }: CosiResource): boolean => phase !== 'tearingDown';
