import { type Document, isAlias, isMap, isNode, isScalar, isSeq, type Pair, type YAMLMap } from 'yaml';
import { cloneNode } from './clone-node.ts';
import { textOf } from './config-document.ts';
import { tooDeep, YamlError, yamlLimits } from './yaml-limits.ts';

/** A node with the size and height that it has once its aliases are expanded. */
interface Measured {
  readonly node: unknown;
  readonly size: number;
  readonly height: number;
}

interface Expansion {
  /** `undefined` while the anchored node is being read. */
  readonly anchors: Map<string, Measured | undefined>;
  aliasedNodes: number;
}

/**
 * Replaces aliases and merge keys (`<<`) with copies, so that editing one place cannot affect another. The copies keep
 * the source text and position of their originals. Nothing is copied until the limits are known to hold. As in Talos,
 * an anchor stays visible in later documents. Throws `YamlError`, also for duplicate keys.
 */
export function expandAliases(documents: readonly Document[]): void {
  const expansion: Expansion = { anchors: new Map(), aliasedNodes: 0 };
  const roots = documents.map(({ contents }) => resolve(contents, expansion).node as Document['contents']);
  if (expansion.aliasedNodes === 0) return;
  for (const [at, document] of documents.entries()) document.contents = cloneNode(roots[at] ?? null);
}

const offsetOf = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);

function resolve(node: unknown, expansion: Expansion): Measured {
  if (isAlias(node)) return follow(node.source, offsetOf(node), expansion);
  if (!isNode(node)) return { node, size: 1, height: 0 };
  const { anchor } = node;
  if (anchor !== undefined) {
    expansion.anchors.set(anchor, undefined);
    delete node.anchor;
  }
  const measured = { node, size: 1, height: 0 };
  const child = (one: unknown): unknown => {
    const below = resolve(one, expansion);
    measured.size += below.size;
    measured.height = Math.max(measured.height, below.height + 1);
    return below.node;
  };
  if (isSeq(node)) node.items = node.items.map(child);
  if (isMap(node)) {
    for (const pair of node.items) {
      pair.key = child(pair.key);
      pair.value = child(pair.value);
    }
    node.items = mergedPairs(node);
  }
  if (measured.height > yamlLimits.depth) throw tooDeep(offsetOf(node));
  if (anchor !== undefined) expansion.anchors.set(anchor, measured);
  return measured;
}

function follow(name: string, offset: number, expansion: Expansion): Measured {
  const target = expansion.anchors.get(name);
  if (target === undefined) {
    const message = expansion.anchors.has(name)
      ? 'has an alias that refers to itself'
      : 'has an alias without an anchor: define &name before *name, or quote a value that starts with *';
    throw new YamlError(offset, message);
  }
  expansion.aliasedNodes += target.size;
  if (expansion.aliasedNodes > yamlLimits.aliasedNodes)
    throw new YamlError(offset, `has aliases that expand to more than ${yamlLimits.aliasedNodes} values`);
  return target;
}

const isMergeKey = ({ key }: Pair): boolean => isScalar(key) && key.type === 'PLAIN' && key.source === '<<';

/** The mapping's own keys win over merged ones, and an earlier merged mapping over a later one. */
function mergedPairs(map: YAMLMap): Pair[] {
  const keys = new Set<string>();
  const isNew = ({ key }: Pair) => !keys.has(textOf(key)) && Boolean(keys.add(textOf(key)));
  for (const pair of map.items) {
    if (isMergeKey(pair)) continue;
    if (!isScalar(pair.key))
      throw new YamlError(offsetOf(pair.key), 'has a mapping or list as a key: is this an unrendered {{ template }}?');
    if (!isNew(pair)) throw new YamlError(offsetOf(pair.key), `defines the key ${textOf(pair.key)} twice`);
  }
  return map.items.flatMap((pair) => {
    if (!isMergeKey(pair)) return pair;
    return (isSeq(pair.value) ? pair.value.items : [pair.value]).flatMap((source) => {
      if (isMap(source)) return source.items.filter(isNew);
      throw new YamlError(offsetOf(pair.key), 'has a merge key (<<) whose value is not a mapping or a list of them');
    });
  });
}
