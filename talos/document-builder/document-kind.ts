import { z } from 'zod';
import type { TalosContract } from '../document/talos-contract.ts';

/** A config document kind: its minimum Talos version and its schema. */
export interface DocumentKind<Shape extends z.core.$ZodLooseShape = z.core.$ZodLooseShape> {
  readonly since: TalosContract;
  readonly schema: z.ZodObject<Shape, z.core.$strict>;
  /**
   * Minimum versions of fields that were added after their kind, by path without list indexes. `a.b=c` stands for a
   * value that was added after its field.
   */
  readonly fieldsSince: Readonly<Record<string, TalosContract>>;
}

export const kind = <Shape extends z.core.$ZodLooseShape>(
  since: TalosContract,
  shape: Shape,
  fieldsSince: Readonly<Record<string, TalosContract>> = {},
): DocumentKind<Shape> => ({ since, schema: z.strictObject(shape), fieldsSince });

export const text = z.string();
export const texts = z.array(z.string());
export const flag = z.boolean();
export const integer = z.int();
/** A Go duration, such as `1m30s`. */
export const duration = z.string().regex(/^[-+]?(\d+(\.\d*)?(ns|us|µs|ms|s|m|h))+$/);
/** Bytes with a unit, such as `10GiB`. */
export const size = z.string();
/** An expression in the Common Expression Language. */
export const match = z.strictObject({ match: z.string() });
/** Configuration for Kubernetes or another program, passed through unchanged. */
export const passthrough = z.record(z.string(), z.unknown());
export const textMap = z.record(z.string(), z.string());
