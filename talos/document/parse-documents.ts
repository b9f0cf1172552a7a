import { isMap, isScalar, type Node, type YAMLMap } from 'yaml';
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
import { readYaml, type YamlStream } from './read-yaml.ts';

export interface ParsedDocuments {
  readonly documents: readonly ConfigDocument[];
  readonly problems: readonly ConfigProblem[];
}

/**
 * Splits a config or strategic merge patch into documents, and reports what would stop the Talos decoder
 * (configloader/internal/decoder). Null documents are skipped. Never throws and never quotes a value.
 */
export const parseDocuments = (text: string): ParsedDocuments => documentsOf(readYaml(text, 'failsafe'));

/** Like `parseDocuments`, for YAML that is already read. */
export function documentsOf({ documents: read, problem: unreadable, positionOf }: YamlStream): ParsedDocuments {
  const problems = unreadable === undefined ? [] : [problem('main', '', unreadable.line, unreadable.message)];
  const documents: ConfigDocument[] = [];
  const lineOf = (node: Node | null | undefined) => (node?.range ? positionOf(node.range[0]).line : undefined);
  const seen = new Set<string>();
  for (const source of read) {
    const refuse = (message: string, at: Node | null | undefined, document = 'main') => {
      problems.push(problem(document, '', lineOf(at), message));
    };
    const root: unknown = source.contents;
    if (isAbsent(root)) continue;
    if (!isMap(root)) {
      refuse('is not a mapping', source.contents);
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

const problem = (document: string, path: string, line: number | undefined, message: string): ConfigProblem => ({
  document,
  path,
  ...(line === undefined ? {} : { line }),
  message,
});
