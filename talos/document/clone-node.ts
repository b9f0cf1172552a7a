import { isMap, isScalar, isSeq, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';

/** Copies a YAML node with its style, comments and position. Many times faster than the library's `clone`. */
export function cloneNode<One>(node: One): One {
  if (isScalar(node)) return Object.assign(new Scalar(node.value), node);
  if (isSeq(node)) return Object.assign(new YAMLSeq(), node, { items: node.items.map(cloneNode) });
  if (!isMap(node)) return node;
  const items = node.items.map(({ key, value }) => new Pair(cloneNode(key), cloneNode(value)));
  return Object.assign(new YAMLMap(), node, { items });
}
