import { parseAllDocuments } from 'yaml';
import { defineFault } from '../../core/fault.ts';
import type { KubeObject } from './kube-object.ts';

const notAManifest = defineFault<{ file: string; document: number; why: string }>('kube/not-a-manifest', {
  kind: 'operator',
  exitCode: 4,
  title: ({ file, document, why }) => `${file}, document ${document}: ${why}`,
  state: () => 'Nothing from the file was applied.',
  remedy: ({ file }) => `Put a file of Kubernetes objects at ${file}, such as the project's release manifest.`,
});

/**
 * Parses multi-document YAML into Kubernetes objects, in order. Skips empty documents and expands a `List`. The fault
 * `kube/not-a-manifest` gives the document and its position.
 */
export function parseManifests(text: string, file: string): readonly KubeObject[] {
  const objects: KubeObject[] = [];
  const documents = parseAllDocuments(text, { prettyErrors: false });
  documents.forEach((document, index) => {
    const refuse = (why: string, offset = document.contents?.range[0] ?? document.range[0]) =>
      notAManifest({ file, document: index + 1, why }, { places: [{ file, path: '', ...positionOf(text, offset) }] });
    const [error] = document.errors;
    if (error !== undefined) throw refuse(`is not YAML (${error.code})`, error.pos[0]);
    let value: unknown;
    try {
      value = document.toJS();
    } catch {
      throw refuse('has unresolved aliases, or too many aliases');
    }
    if (value === null) return;
    for (const item of itemsOf(value)) {
      const problem = objectProblem(item);
      if (problem !== undefined) throw refuse(problem);
      objects.push(item as KubeObject);
    }
  });
  return objects;
}

function itemsOf(value: unknown): readonly unknown[] {
  if (typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'List' && 'items' in value) {
    return Array.isArray(value.items) ? value.items : [value];
  }
  return [value];
}

/** Explains why a value is not an object that can be applied; `undefined` if it is one. */
function objectProblem(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return 'is not a Kubernetes object';
  const { apiVersion, kind, metadata } = value as Record<string, unknown>;
  if (typeof apiVersion !== 'string' || apiVersion === '') return 'has no apiVersion';
  if (typeof kind !== 'string' || kind === '') return 'has no kind';
  if (typeof metadata !== 'object' || metadata === null || !('name' in metadata))
    return `(${kind}) has no metadata.name`;
  if (typeof metadata.name !== 'string' || metadata.name === '') return `(${kind}) has no metadata.name`;
  if ('namespace' in metadata && typeof metadata.namespace !== 'string') {
    return `(${kind} ${metadata.name}) has a metadata.namespace that is not a string`;
  }
  return undefined;
}

function positionOf(text: string, offset: number): { line: number; column: number } {
  const before = text.slice(0, offset).split('\n');
  return { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
}
