import { isMap, isScalar, isSeq, type Node, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { shapeBelow } from '../diff/config-values.ts';
import { canonicalText, isZeroValue } from '../diff/effective-value.ts';
import { isAbsent, textOf } from '../document/config-document.ts';
import type { Shape } from '../document/field-shape.ts';
import type { TalosContract } from '../document/talos-contract.ts';
import { buildNode } from '../document-builder/build-document.ts';

type Entry = readonly [key: string, value: Node];

export const entriesOf = (map: YAMLMap): Entry[] => map.items.map(({ key, value }) => [textOf(key), value as Node]);

export const mapOf = (entries: readonly Entry[]): YAMLMap<Node, Node | null> =>
  Object.assign(new YAMLMap<Node, Node | null>(), {
    items: entries.map(([key, value]) => new Pair(buildNode(key), value)),
  });

/** Copies a node without comments, anchors and flow style, and without the fields that mean the same when omitted. */
export function tidyNode(node: unknown, shape: Shape | undefined, minor: TalosContract): Node {
  if (isSeq(node)) {
    const item = shape?.kind === 'list' ? shape.item : shape;
    return Object.assign(new YAMLSeq(), { items: node.items.map((one) => tidyNode(one, item, minor)) });
  }
  if (!isMap(node)) return tidyScalar(node);
  return mapOf(
    entriesOf(node).flatMap(([key, value]): Entry[] => {
      const below = shapeBelow(shape, key, minor);
      const isField =
        shape?.kind === 'mapping' && below !== undefined && !(below.kind === 'scalar' && below.of === 'any');
      const isEmpty = isScalar(value) || ((isMap(value) || isSeq(value)) && value.items.length === 0);
      if (isField && (isAbsent(value) || (isEmpty && isZeroValue(canonicalText(value, below), below)))) return [];
      return [[key, tidyNode(value, below, minor)]];
    }),
  );
}

/** An unquoted scalar stays unquoted, because it may be a number or a boolean. */
function tidyScalar(node: unknown): Node {
  const text = isAbsent(node) ? 'null' : textOf(node);
  const isText =
    isScalar(node) && (node.type !== 'PLAIN' || node.tag?.endsWith(':str') === true || text.includes('\n'));
  return isText ? buildNode(text) : Object.assign(new Scalar(text), { type: Scalar.PLAIN });
}

/** Returns a text that is equal for nodes with equal values, whatever the order of their keys. */
export function fingerprintOf(node: unknown): string {
  if (isSeq(node)) return `[${node.items.map(fingerprintOf).join()}]`;
  if (!isMap(node))
    return isScalar(node) && node.type === 'PLAIN' ? `=${JSON.stringify(textOf(node))}` : JSON.stringify(textOf(node));
  const entries = entriesOf(node).map(([key, value]) => `${JSON.stringify(key)}:${fingerprintOf(value)}`);
  return `{${entries.toSorted().join()}}`;
}
