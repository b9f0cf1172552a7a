import { isMap, isNode, isPair, isScalar, isSeq, LineCounter, type Node, parseDocument, visit } from 'yaml';
import type { SourceLocation } from '../../core/fault.ts';
import { renderPath } from '../../core/rack-spec/check-rack-spec.ts';

/** The source text of a value, and the line on which it starts. */
export interface ValueSource {
  readonly text: string;
  readonly firstLine: number;
}

/** A parsed YAML document with source positions. */
export interface RackDocument {
  readonly file: string;
  readonly values: unknown;
  readonly problems: readonly { readonly place: SourceLocation; readonly message: string }[];
  /** Returns the location of a path, or of its nearest ancestor if the path does not exist. */
  readonly place: (path: readonly PropertyKey[]) => SourceLocation;
  /** Returns the source text at a path, or `undefined` if the path does not exist. */
  readonly source: (path: readonly PropertyKey[]) => ValueSource | undefined;
}

/** Parses a rack file as YAML. */
export function readRackDocument(file: string, text: string): RackDocument {
  const { document, at } = parseWithPositions(text);
  return {
    file,
    get values() {
      return document.toJS() as unknown;
    },
    problems: document.errors.map(({ pos, message }) => ({
      place: { file, path: '', ...at(pos[0]) },
      message: (message.split('\n')[0] ?? message).replace(/ at line \d+, column \d+:?$/, ''),
    })),
    place(path) {
      return { file, path: renderPath(path), ...at(find(document.contents, path).offset) };
    },
    source(path) {
      const { node, isWhole } = find(document.contents, path);
      if (!isWhole || !isNode(node) || !node.range) return undefined;
      const { line, column } = at(node.range[0]);
      if (isScalar(node)) {
        const isBlock = node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED';
        return { text: String(node.value), firstLine: isBlock ? line + 1 : line };
      }
      return { text: outdent(text.slice(node.range[0], node.range[1]), column - 1), firstLine: line };
    },
  };
}

function parseWithPositions(text: string) {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, uniqueKeys: true });
  visit(document, {
    // A serial number such as 1234E5678 looks like a float that overflows, and can only be meant as a string.
    Scalar(_, node) {
      if (typeof node.value === 'number' && !Number.isFinite(node.value) && /\d/.test(node.source ?? ''))
        node.value = node.source;
    },
  });
  const at = (offset: number) => {
    const { line, col } = lines.linePos(offset);
    return { line, column: col };
  };
  return { document, at };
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
      const pair = node.items.find((item) => isPair(item) && isNode(item.key) && String(item.key) === String(key));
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
