import { type Node, Pair, Scalar, type YAMLMap } from 'yaml';
import { cloneNode } from '../document/clone-node.ts';
import { isAbsent, pairOf } from '../document/config-document.ts';

/** Creates a scalar, quoted only if its text needs it. */
export const createScalar = (text: string): Node => {
  const scalar = new Scalar(text);
  scalar.type = /^[\w./:@%?&=~-]+$/.test(text) ? 'PLAIN' : 'QUOTE_DOUBLE';
  return scalar;
};

/** Sets or deletes the value of a key. A new key keeps its formatting from the patch. */
export function put(left: YAMLMap, right: YAMLMap, key: string, value: Node | undefined): void {
  const pair = pairOf(left, key);
  if (value === undefined) {
    if (pair !== undefined && !isAbsent(pair.value)) left.items.splice(left.items.indexOf(pair), 1);
  } else if (pair !== undefined) {
    pair.value = value;
  } else {
    const written = pairOf(right, key);
    if (written !== undefined)
      left.items.push(written.value === value ? written : new Pair(cloneNode(written.key), value));
    const added = pairOf(left, key);
    if (added !== undefined) added.value = value;
  }
}
