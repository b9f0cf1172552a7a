import { type Document, isMap, isScalar, type Node, type Pair, type YAMLMap } from 'yaml';

/** One document of a config or patch. Every scalar keeps its source text. */
export interface ConfigDocument {
  /** Empty for the main document. */
  readonly kind: string;
  readonly apiVersion: string;
  /** Empty for a singleton kind. */
  readonly name: string;
  readonly root: YAMLMap<Node, Node | null>;
  readonly source: Document;
  readonly lineOf: (node: Node | null | undefined) => number | undefined;
}

/** Talos treats a document without a kind as the main document if it has one of these keys. */
export const mainKeys: readonly string[] = ['machine', 'cluster', 'debug', 'persist'];

/** A problem in a config, with its document and location. */
export interface ConfigProblem {
  /** `main`, or kind and name. */
  readonly document: string;
  /** Dotted keys, with list indexes in brackets. Empty for the whole document. */
  readonly path: string;
  /** 1-based. */
  readonly line?: number;
  readonly message: string;
}

/** Returns the name of a document for messages. */
export function titleOf({ kind, name }: Pick<ConfigDocument, 'kind' | 'name'>): string {
  return kind === '' ? 'main' : name === '' ? kind : `${kind} ${name}`;
}

/** Returns the key that identifies a document within a config. */
export const identityOf = ({ apiVersion, kind, name }: ConfigDocument): string =>
  kind === '' ? '' : `${apiVersion}/${kind}/${name}`;

/** Whether a node is missing or null. */
export function isAbsent(node: unknown): boolean {
  if (node === undefined || node === null) return true;
  return isScalar(node) && node.type === 'PLAIN' && nulls.has(textOf(node));
}

const nulls = new Set(['', '~', 'null', 'Null', 'NULL']);

/** Returns the source text of a scalar, or an empty string for any other node. */
export const textOf = (node: unknown): string => (isScalar(node) ? String(node.value) : '');

/** Returns the value of a key, or `undefined` if it is missing or null. */
export function valueOf(map: YAMLMap, key: string): Node | undefined {
  const value = pairOf(map, key)?.value;
  return isAbsent(value) ? undefined : (value as Node);
}

export const pairOf = (map: YAMLMap, key: string): Pair | undefined =>
  map.items.find((pair) => textOf(pair.key) === key);

export const keysOf = (map: YAMLMap): string[] => map.items.map(({ key }) => textOf(key));

/** Returns the node at a path of keys, or `undefined` if any part of the path is missing. */
export function nodeAt(map: YAMLMap, ...path: readonly string[]): Node | undefined {
  let node: Node | undefined = map;
  for (const key of path) node = isMap(node) ? valueOf(node, key) : undefined;
  return node;
}

export const join = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`);
