import { isMap, isScalar, isSeq, type Node, type Pair, type YAMLMap } from 'yaml';
import { isAbsent, join, textOf } from '../document/config-document.ts';
import { MergeError } from './merge-error.ts';

/** One `$patch: delete` of a patch. */
export interface Deletion {
  /** Path of the deleted value; empty for the whole document. */
  readonly path: readonly string[];
  /** Selects the item of the list at `path` whose key has this value. */
  readonly item?: { readonly key: string; readonly value: string };
  readonly at: Node;
}

/**
 * Extracts every `$patch: delete` from a patch document (configloader/internal/decoder/delete.go), pruning parents that
 * become empty. `isEmpty` is true if nothing remains of the document. Throws `MergeError`.
 */
export function extractDeletions(root: YAMLMap): { deletions: readonly Deletion[]; isEmpty: boolean } {
  const deletions: Deletion[] = [];
  const isDeleted = extractFrom(root, [], 'document', deletions);
  return { deletions, isEmpty: isDeleted || (deletions.length > 0 && hasOnlyIdentity(root)) };
}

type ParentKind = 'document' | 'mapping' | 'list';

/** Returns true if the node should be removed: it was a deletion, or is now empty. */
function extractFrom(node: Node | null, path: readonly string[], holder: ParentKind, found: Deletion[]): boolean {
  if (isMap(node)) {
    for (const pair of [...node.items] as Pair<Node, Node | null>[]) {
      if (textOf(pair.key) === '$patch' && textOf(pair.value) === 'delete') {
        found.push(deletionOf(node, path, holder));
        return true;
      }
      if (!extractFrom(pair.value, [...path, textOf(pair.key)], 'mapping', found)) continue;
      node.items.splice(node.items.indexOf(pair), 1);
      if (node.items.length === 0) return true;
    }
  } else if (isSeq(node)) {
    for (const [index, item] of [...(node.items as Node[])].entries()) {
      if (!extractFrom(item, [...path, `[${index}]`], 'list', found)) continue;
      node.items.splice(node.items.indexOf(item), 1);
      if (node.items.length === 0) return true;
    }
  }
  return false;
}

function deletionOf(node: YAMLMap, path: readonly string[], holder: ParentKind): Deletion {
  const title = renderKeys(path);
  if (holder !== 'list') {
    if (path.some((key) => key.startsWith('['))) {
      throw new MergeError(title, node, 'deletes a field inside a list item; only whole items can be deleted');
    }
    return { path, at: node };
  }
  const pair = node.items.find(({ key }) => textOf(key) !== '$patch');
  if (pair === undefined) {
    throw new MergeError(title, node, 'does not identify the item to delete: a key and its value are required');
  }
  return { path: path.slice(0, -1), item: { key: textOf(pair.key), value: textOf(pair.value) }, at: node };
}

/** Whether only identifying keys remain. `apiVersion` is not one: Talos still merges a document that has it. */
const hasOnlyIdentity = (root: YAMLMap): boolean =>
  root.items.every(
    ({ key, value }) => ['version', 'kind', 'name'].includes(textOf(key)) && (isScalar(value) || isAbsent(value)),
  );

export const renderKeys = (path: readonly string[]): string =>
  path.reduce((text, key) => (key.startsWith('[') ? `${text}${key}` : join(text, key)), '');
