import { Document, type Node, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { renderConfigText } from '../config/render-config-text.ts';
import type { ConfigDocument } from '../document/config-document.ts';

const source = new Document(null, { schema: 'failsafe' });

/** Converts generated values to the document that parsing their text would give, at a fraction of the cost. */
export function buildDocument(values: Readonly<Record<string, unknown>>): ConfigDocument {
  const text = (key: string) => (typeof values[key] === 'string' ? values[key] : '');
  const root = buildNode(values) as YAMLMap<Node, Node | null>;
  const identity = { kind: text('kind'), apiVersion: text('apiVersion'), name: text('name') };
  return { ...identity, root, source, lineOf: () => undefined };
}

/** Converts a generated value to a node whose scalars are text, styled as `renderConfigText` would write them. */
export function buildNode(value: unknown): Node {
  if (Array.isArray(value)) return withItems(new YAMLSeq(), value.map(buildNode));
  if (typeof value === 'object' && value !== null) {
    const entries = Object.entries(value).filter(([, one]) => one !== undefined);
    const pairs = entries.map(([key, one]) => new Pair(buildNode(key), buildNode(one)));
    return withItems(new YAMLMap(), pairs);
  }
  const scalar = new Scalar(String(value));
  scalar.type = typeof value === 'string' ? styleOf(value) : 'PLAIN';
  return scalar;
}

const withItems = (collection: YAMLMap | YAMLSeq, items: readonly unknown[]): Node =>
  Object.assign(collection, { items, flow: items.length === 0 });

const indicators: Readonly<Record<string, Scalar.Type>> = {
  '"': 'QUOTE_DOUBLE',
  "'": 'QUOTE_SINGLE',
  '|': 'BLOCK_LITERAL',
  '>': 'BLOCK_FOLDED',
};

const styles = new Map<string, Scalar.Type>();
const maxStyles = 50_000;

function styleOf(text: string): Scalar.Type {
  let style = styles.get(text);
  if (style === undefined) {
    style = indicators[renderConfigText([{ k: text }]).charAt('k: '.length)] ?? 'PLAIN';
    if (styles.size >= maxStyles) styles.clear();
    styles.set(text, style);
  }
  return style;
}
