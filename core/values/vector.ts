/**
 * An immutable sparse array. `put` returns a new vector that shares all but a few 32-slot nodes with the old one, so
 * both stay usable without a full copy.
 */
export interface Vector<T> {
  readonly depth: number;
  readonly root: Node<T>;
}

type Node<T> = readonly (Node<T> | Leaf<T> | undefined)[];
interface Leaf<T> {
  readonly value: T;
}

const bits = 5;
const width = 1 << bits;

export const emptyVector: Vector<never> = { depth: 1, root: [] };

export function at<T>({ depth, root }: Vector<T>, index: number): T | undefined {
  if (index >= width ** depth) return undefined;
  let node: Node<T> | Leaf<T> | undefined = root;
  for (let level = depth - 1; level >= 0; level -= 1) {
    if (node === undefined) return undefined;
    node = (node as Node<T>)[(index >>> (level * bits)) & (width - 1)];
  }
  return (node as Leaf<T> | undefined)?.value;
}

/** Returns a vector with this value at the index; `undefined` clears it. */
export function put<T>(vector: Vector<T>, index: number, value: T | undefined): Vector<T> {
  let { depth, root } = vector;
  while (index >= width ** depth) {
    root = [root];
    depth += 1;
  }
  return { depth, root: putIn(root, depth - 1, index, value) ?? [] };
}

/** Returns `undefined` for a node that becomes empty, so that deleted values use no memory. */
function putIn<T>(node: Node<T>, level: number, index: number, value: T | undefined): Node<T> | undefined {
  const place = (index >>> (level * bits)) & (width - 1);
  const copy = [...node];
  const inside = level > 0 ? putIn((node[place] ?? []) as Node<T>, level - 1, index, value) : undefined;
  copy[place] = inside ?? (value === undefined ? undefined : { value });
  return value === undefined && copy.every((one) => one === undefined) ? undefined : copy;
}

/** Yields all values in index order. */
export function* valuesOf<T>({ depth, root }: Vector<T>): Generator<T, undefined> {
  yield* valuesIn(root, depth - 1);
}

function* valuesIn<T>(node: Node<T>, level: number): Generator<T, undefined> {
  for (const inside of node) {
    if (inside === undefined) continue;
    if (level === 0) yield (inside as Leaf<T>).value;
    else yield* valuesIn(inside as Node<T>, level - 1);
  }
}
