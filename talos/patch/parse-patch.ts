import { isSeq, type Node, type YAMLSeq } from 'yaml';
import { cloneNode } from '../document/clone-node.ts';
import { documentsOf, type ParsedDocuments } from '../document/parse-documents.ts';
import { readYaml } from '../document/read-yaml.ts';

interface JsonPatch {
  readonly operations: YAMLSeq;
  readonly lineOf: (node: Node | undefined) => number | undefined;
}

/** Most patches apply to many machines, so each text is parsed once. */
const cache = new Map<string, JsonPatch | ParsedDocuments>();
const maxCached = 10_000;

/** Parses a patch: a JSON patch if it is a list, otherwise strategic merge documents, which the caller may edit. */
export function parsePatch(text: string): JsonPatch | ParsedDocuments {
  const parsed = parseCached(text);
  if ('operations' in parsed) return parsed;
  return { ...parsed, documents: parsed.documents.map((one) => ({ ...one, root: cloneNode(one.root) })) };
}

export const isJsonPatch = (text: string): boolean => 'operations' in parseCached(text);

function parseCached(text: string): JsonPatch | ParsedDocuments {
  const known = cache.get(text);
  if (known !== undefined) return known;
  const stream = readYaml(text, 'failsafe');
  const operations = stream.documents.length === 1 ? stream.documents[0]?.contents : undefined;
  const lineOf = (node: Node | undefined) => (node?.range ? stream.positionOf(node.range[0]).line : undefined);
  const parsed = isSeq(operations) ? { operations, lineOf } : documentsOf(stream);
  if (cache.size >= maxCached) cache.clear();
  cache.set(text, parsed);
  return parsed;
}
