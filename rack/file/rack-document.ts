import { Document, isCollection, isMap, isNode, isScalar, isSeq, type Node, visit } from 'yaml';
import type { SourceLocation } from '../../core/fault.ts';
import { renderPath } from '../../core/rack-spec/check-rack-spec.ts';
import { cloneNode, readYaml } from '../../talos/index.ts';

/** The source text of a value, and the line on which it starts. */
export interface ValueSource {
  readonly text: string;
  readonly firstLine: number;
  /** The value has aliases to other parts of the file, so `text` was generated. */
  readonly isAssembled?: true;
}

/** A parsed YAML document with source positions. Aliases and merge keys are expanded. */
export interface RackDocument {
  readonly file: string;
  readonly lines: readonly string[];
  /** A new copy on every access. */
  readonly values: unknown;
  readonly problems: readonly { readonly place: SourceLocation; readonly message: string }[];
  /** Returns the location of a path, or of its nearest ancestor if the path does not exist. */
  readonly place: (path: readonly PropertyKey[]) => SourceLocation;
  /** Returns the source text at a path, or `undefined` if the path does not exist. */
  readonly source: (path: readonly PropertyKey[]) => ValueSource | undefined;
}

/** Parses a rack file as YAML. */
export function readRackDocument(file: string, text: string): RackDocument {
  const { documents, problem, positionOf } = readYaml(text, 'core');
  const [document, second] = documents.filter(({ contents }) => !isScalar(contents) || contents.value !== null);
  const root = document?.contents ?? null;
  const refusal =
    problem ??
    (second && { ...positionOf(second.range?.[0] ?? 0), message: 'has a second YAML document; allowed: one' }) ??
    (isMap(root)
      ? undefined
      : { line: 1, column: 1, message: 'is empty or not a YAML mapping; rackwright init writes an example' });
  return {
    file,
    lines: text.split('\n'),
    get values() {
      return document?.toJS() as unknown;
    },
    problems:
      refusal === undefined
        ? []
        : [{ place: { file, path: '', line: refusal.line, column: refusal.column }, message: refusal.message }],
    place: (path) => ({ file, path: renderPath(path), ...positionOf(find(root, path).offset) }),
    source(path) {
      const { node, isWhole } = find(root, path);
      if (!isWhole || !isNode(node) || !node.range) return undefined;
      const [start, end] = node.range;
      const { line, column } = positionOf(start);
      if (isScalar(node)) {
        const isBlock = node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED';
        return { text: node.source ?? '', firstLine: isBlock ? line + 1 : line };
      }
      if (!liesWithin(node, start, end)) return { text: assemble(node), firstLine: line, isAssembled: true };
      return { text: outdent(text.slice(start, end), column - 1), firstLine: line };
    },
  };
}

/** Whether a node and everything below it was written in this part of the text. */
function liesWithin(node: unknown, start: number, end: number): boolean {
  const offset = isNode(node) ? (node.range?.[0] ?? start) : start;
  if (offset < start || offset > end) return false;
  if (isMap(node))
    return node.items.every(({ key, value }) => liesWithin(key, start, end) && liesWithin(value, start, end));
  return !isCollection(node) || node.items.every((item) => liesWithin(item, start, end));
}

/** Writes a node as YAML in which every scalar has its source text, so that `0644` and `1.10` stay as they are. */
function assemble(node: Node): string {
  const document = new Document(null, { schema: 'failsafe' });
  document.contents = cloneNode(node);
  visit(document, {
    Scalar(_, scalar) {
      scalar.value = scalar.source ?? '';
      delete scalar.format;
    },
  });
  return document.toString({ lineWidth: 0 });
}

/** Removes the first line's indentation from the lines that follow it. */
const outdent = (text: string, columns: number) =>
  text.replaceAll(new RegExp(`\\n {1,${Math.max(columns, 1)}}`, 'g'), '\n');

/** Returns the node at a path and its offset, or those of its nearest ancestor. */
function find(root: Node | null, path: readonly PropertyKey[]): { node: unknown; offset: number; isWhole: boolean } {
  let node: unknown = root;
  let offset = root?.range?.[0] ?? 0;
  for (const key of path) {
    if (isMap(node)) {
      const pair = node.items.find((item) => isScalar(item.key) && String(item.key.value) === String(key));
      if (pair === undefined) return { node, offset, isWhole: false };
      offset = isNode(pair.key) ? (pair.key.range?.[0] ?? offset) : offset;
      node = pair.value;
    } else if (isSeq(node) && typeof key === 'number') {
      node = node.items[key];
      offset = isNode(node) ? (node.range?.[0] ?? offset) : offset;
    } else {
      return { node, offset, isWhole: false };
    }
  }
  return { node, offset, isWhole: true };
}
