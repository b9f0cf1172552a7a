import { parseFieldShape, type Shape } from './field-shape.ts';
import v111 from './fields-v1.11.json' with { type: 'json' };
import v112 from './fields-v1.12.json' with { type: 'json' };
import v113 from './fields-v1.13.json' with { type: 'json' };
import v114 from './fields-v1.14.json' with { type: 'json' };
import v115 from './fields-v1.15.json' with { type: 'json' };
import type { TalosContract } from './talos-contract.ts';

/**
 * The document schema derived from the Go types of Talos, generated and verified by test/peers/patch-oracle. The 1.15
 * table is that of 1.14 plus the keys observed in a beta; a field whose type could not be determined accepts any value.
 */
export interface FieldTable {
  /** Maps a document kind (`''` for the main document) to its type. */
  readonly kinds: Readonly<Record<string, string>>;
  readonly types: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

const tables: Readonly<Record<TalosContract, FieldTable>> = {
  'v1.11': v111,
  'v1.12': v112,
  'v1.13': v113,
  'v1.14': v114,
  'v1.15': v115,
};

/** Caches the parsed fields of each type. Safe to share, because the tables never change. */
const parsed = new Map<string, ReadonlyMap<string, Shape>>();

/** Returns the fields of a type by key. The key `*` matches any other key. */
export function fieldsOf(minor: TalosContract, type: string): ReadonlyMap<string, Shape> {
  const id = `${minor} ${type}`;
  let fields = parsed.get(id);
  if (fields === undefined) {
    const written = Object.entries(tables[minor].types[type] ?? {});
    fields = new Map(written.map(([key, shape]) => [key, parseFieldShape(shape)]));
    parsed.set(id, fields);
  }
  return fields;
}

/** Returns the shape of a document kind, or `undefined` if this minor lacks it. */
export function documentShape(minor: TalosContract, kind: string): (Shape & { kind: 'mapping' }) | undefined {
  const type = tables[minor].kinds[kind];
  return type === undefined ? undefined : { kind: 'mapping', type, isOptional: false, isReplaced: false };
}

/** Lists the document kinds of a minor, excluding the main document. */
export const documentKinds = (minor: TalosContract): string[] => Object.keys(tables[minor].kinds).filter(Boolean);
