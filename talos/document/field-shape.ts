/** The type of a document field, and how Talos merges it (pkg/machinery/config/merge). */
export type Shape = ScalarShape | MappingShape | TableShape | ListShape;

interface Common {
  /** Talos distinguishes an absent value from the zero value. */
  readonly isOptional: boolean;
  /** A patch replaces the value instead of merging into it. */
  readonly isReplaced: boolean;
}

export interface ScalarShape extends Common {
  readonly kind: 'scalar';
  /** `any` can also be a mapping or a list. */
  readonly of: 'string' | 'int' | 'float' | 'bool' | 'duration' | 'enum' | 'bytes' | 'leaf' | 'any';
  /** For an enum, the name of its zero value. For a leaf, the name of its Go type. */
  readonly name?: string;
}

/** A mapping with known keys. */
export interface MappingShape extends Common {
  readonly kind: 'mapping';
  readonly type: string;
}

/**
 * A mapping with arbitrary keys. With `isArgs`, each value is a string or a list of strings, and a patch replaces it.
 */
export interface TableShape extends Common {
  readonly kind: 'table';
  readonly item: Shape;
  readonly isArgs: boolean;
}

export interface ListShape extends Common {
  readonly kind: 'list';
  readonly item: Shape;
  /** The Go type name of a list whose items are matched by key. */
  readonly keyed?: string;
}

const plain = { isOptional: false, isReplaced: false };
const text: Shape = { kind: 'scalar', of: 'string', ...plain };
const scalars = ['string', 'int', 'float', 'bool', 'duration', 'bytes', 'any'] as const;

/** Parses the notation that test/peers/patch-oracle/describe.go writes. */
export function parseFieldShape(written: string): Shape {
  if (written.startsWith('=')) return { ...parseFieldShape(written.slice(1)), isReplaced: true };
  if (written.startsWith('*')) return { ...parseFieldShape(written.slice(1)), isOptional: true };
  if (written.startsWith('#')) return { kind: 'mapping', type: written.slice(1), ...plain };
  if (written.startsWith('[]')) return { kind: 'list', item: parseFieldShape(written.slice(2)), ...plain };
  if (written.startsWith('map:')) {
    return { kind: 'table', item: parseFieldShape(written.slice(4)), isArgs: false, ...plain };
  }
  const [, form, name = '', rest = ''] = /^(\w+)\(([^)]*(?:\(\d+\))?)\)(.*)$/.exec(written) ?? [];
  if (form === 'merge' && rest.startsWith('[]')) {
    return { kind: 'list', item: parseFieldShape(rest.slice(2)), keyed: name, ...plain };
  }
  if (form === 'merge' && name === 'Args') return { kind: 'table', item: text, isArgs: true, ...plain };
  if (form === 'merge') return { kind: 'scalar', of: 'leaf', name: `${name}!`, ...plain };
  if (form === 'leaf' || form === 'enum') return { kind: 'scalar', of: form, name, ...plain };
  const of = scalars.find((scalar) => scalar === written);
  if (of === undefined) throw new Error(`unknown field shape ${written}`);
  return { kind: 'scalar', of, ...plain };
}
