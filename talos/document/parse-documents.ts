import { isAlias, isMap, isScalar, LineCounter, type Node, parseAllDocuments, visit, type YAMLMap } from 'yaml';
import {
  type ConfigDocument,
  type ConfigProblem,
  identityOf,
  isAbsent,
  keysOf,
  mainKeys,
  pairOf,
  textOf,
  titleOf,
} from './config-document.ts';

export interface ParsedDocuments {
  readonly documents: readonly ConfigDocument[];
  readonly problems: readonly ConfigProblem[];
}

/** More than a real config needs, and low enough to stop exponential expansion. */
const maxAliases = 1000;

/**
 * Splits a config or strategic merge patch into documents, and reports what would stop the Talos decoder
 * (configloader/internal/decoder). Null documents are skipped. Never throws and never quotes a value.
 */
export function parseDocuments(text: string): ParsedDocuments {
  const lines = new LineCounter();
  const problems: ConfigProblem[] = [];
  const documents: ConfigDocument[] = [];
  const lineOf = (node: Node | null | undefined) => (node?.range ? lines.linePos(node.range[0]).line : undefined);
  const seen = new Set<string>();
  const read = parseAllDocuments(text, { schema: 'failsafe', lineCounter: lines, prettyErrors: false });
  if ('empty' in read) return { documents, problems };
  for (const source of read) {
    const refuse = (message: string, at: Node | null | undefined, document = 'main') => {
      problems.push(problem(document, '', lineOf(at), message));
    };
    const [broken] = source.errors;
    if (broken !== undefined) {
      problems.push(problem('main', '', lines.linePos(broken.pos[0]).line, `is not valid YAML: ${broken.code}`));
      continue;
    }
    const root: unknown = source.contents;
    if (isAbsent(root)) continue;
    if (!isMap(root)) {
      refuse('is not a mapping', source.contents);
      continue;
    }
    if (!expandAliases(source)) {
      refuse(`has a recursive alias, or more than ${maxAliases} aliases`, root);
      continue;
    }
    const document = identify(root as YAMLMap<Node, Node | null>, source, lineOf);
    if (typeof document === 'string') {
      refuse(document, root);
      continue;
    }
    if (seen.has(identityOf(document))) refuse('is defined twice', root, titleOf(document));
    seen.add(identityOf(document));
    documents.push(document);
  }
  return { documents, problems };
}

function identify(
  root: YAMLMap<Node, Node | null>,
  source: ConfigDocument['source'],
  lineOf: ConfigDocument['lineOf'],
): ConfigDocument | string {
  const value = (key: string) => {
    const node = pairOf(root, key)?.value;
    return isScalar(node) && !isAbsent(node) ? textOf(node) : '';
  };
  const [kind, apiVersion] = [value('kind'), value('apiVersion')];
  const document = { root, source, lineOf, name: value('name') };
  if (kind !== '' && apiVersion !== '') return { ...document, kind, apiVersion };
  if (kind !== '') return 'has a kind but no apiVersion';
  const isMain = apiVersion === 'v1alpha1' || keysOf(root).some((key) => mainKeys.includes(key) || key === '$patch');
  return isMain ? { ...document, name: '', kind: '', apiVersion: '' } : 'has no kind';
}

/**
 * Replaces aliases with copies, so that a merge or delete cannot affect another location. Returns false if an alias is
 * recursive or there are too many.
 */
function expandAliases(source: ConfigDocument['source']): boolean {
  const seen = { count: 0, isEndless: false };
  visit(source, {
    Alias: (_, alias, path) => {
      if (++seen.count > maxAliases) return visit.BREAK;
      const target = isAlias(alias) ? alias.resolve(source) : undefined;
      if (target === undefined) return undefined;
      if (path.includes(target)) {
        seen.isEndless = true;
        return visit.BREAK;
      }
      const copy = target.clone() as typeof target;
      if ('anchor' in copy) delete copy.anchor;
      return copy;
    },
  });
  visit(source, {
    Node: (_, node) => {
      if ('anchor' in node) delete node.anchor;
    },
  });
  return !seen.isEndless && seen.count <= maxAliases;
}

const problem = (document: string, path: string, line: number | undefined, message: string): ConfigProblem => ({
  document,
  path,
  ...(line === undefined ? {} : { line }),
  message,
});
