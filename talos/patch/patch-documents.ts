import { type Document, isMap, Scalar, visit, type YAMLMap } from 'yaml';
import { type ConfigDocument, identityOf, mainKeys, nodeAt, pairOf, titleOf } from '../document/config-document.ts';
import { documentShape } from '../document/config-fields.ts';
import { escapeForTalos, needsEscape } from '../document/escape-for-talos.ts';
import type { MappingShape, Shape } from '../document/field-shape.ts';
import { isContractAtLeast, type TalosContract } from '../document/talos-contract.ts';
import { deletePath } from './delete-path.ts';
import { MergeError } from './merge-error.ts';
import { mergeMapping } from './merge-node.ts';
import type { Deletion } from './patch-deletions.ts';
import { isStockPath } from './stock-paths.ts';

/** One document of a strategic merge patch, with its deletions extracted. */
export interface PatchDocument extends ConfigDocument {
  readonly deletions: readonly Deletion[];
  /** The document contains only deletions. */
  readonly isEmpty: boolean;
}

/** The config that a patch is applied to. */
export interface PatchTarget {
  readonly minor: TalosContract;
  /** Rackwright generated it, and the patch may assume what talosctl would have generated. */
  readonly isGenerated?: boolean;
}

/** A merge error and the patch document that caused it. */
export interface DocumentMergeError {
  readonly document: PatchDocument;
  readonly refusal: MergeError;
}

/**
 * Applies one strategic merge patch (configpatcher/strategic.go). Documents are matched by apiVersion, kind and name,
 * and unmatched ones are appended. Mutates the documents of `config` and returns the new list. After an error, the
 * documents of both the config and the patch are unusable.
 */
export function patchDocuments(
  config: readonly ConfigDocument[],
  patch: readonly PatchDocument[],
  target: PatchTarget,
): { documents: readonly ConfigDocument[]; refusals: readonly DocumentMergeError[] } {
  const documents = [...config];
  const refusals: DocumentMergeError[] = [];
  // Talos patches the main document first, and places it first.
  const ordered = [...patch.filter(({ kind }) => kind === ''), ...patch.filter(({ kind }) => kind !== '')];
  for (const document of ordered) {
    try {
      patchOne(documents, document, target);
    } catch (thrown) {
      if (!(thrown instanceof MergeError)) throw thrown;
      refusals.push({ document, refusal: thrown });
    }
  }
  return { documents, refusals };
}

function patchOne(documents: ConfigDocument[], patch: PatchDocument, { minor, isGenerated }: PatchTarget): void {
  const at = documents.findIndex((document) => identityOf(document) === identityOf(patch));
  const found = documents[at];
  const shape = documentShape(minor, patch.kind);
  for (const deletion of patch.deletions) {
    if (found === undefined) {
      if (isContractAtLeast(minor, 'v1.14')) continue;
      throw new MergeError('', deletion.at, `lookup failed: the config has no ${titleOf(patch)} to delete from`);
    }
    if (deletion.path.length > 0) {
      const isImplied = isGenerated && deletion.item === undefined && isStockPath(found.kind, deletion.path);
      if (isImplied && !hasPath(found.root, deletion.path)) continue;
      deletePath(found.root, deletion, shape ?? unknown, minor);
    } else if (found.kind === '') {
      throw new MergeError('', deletion.at, "can't delete the root of the main document");
    } else {
      documents.splice(at, 1);
    }
  }
  if (patch.isEmpty) return;
  if (found === undefined) append(documents, patch);
  else if (shape !== undefined) mergeMapping(found.root, patch.root, shape satisfies MappingShape, minor);
}

/**
 * Shape for a kind that this minor lacks or that is newer than the field tables. Types are inferred from the values.
 */
const unknown: Shape = { kind: 'scalar', of: 'any', isOptional: false, isReplaced: false };

function hasPath(root: YAMLMap, path: readonly string[]): boolean {
  const parent = nodeAt(root, ...path.slice(0, -1));
  return isMap(parent) && pairOf(parent, path.at(-1) ?? '') !== undefined;
}

function append(documents: ConfigDocument[], { deletions: _, isEmpty: __, ...document }: PatchDocument): void {
  if (document.kind === '') documents.unshift(document);
  else documents.push(document);
}

/** Serializes the documents in order. */
export function renderDocuments(documents: readonly ConfigDocument[]): string {
  return documents
    .map(({ kind, root, source }) => {
      // Talos needs one of these keys to recognize the main document.
      if (kind === '' && mainKeys.every((key) => pairOf(root, key) === undefined))
        root.set(new Scalar('machine'), plainNull());
      return render(root, source);
    })
    .join('---\n');
}

/** Talos writes a deleted section as a plain `null`. */
function plainNull(): Scalar {
  const scalar = new Scalar('null');
  scalar.type = 'PLAIN';
  return scalar;
}

function render(root: YAMLMap, source: Document): string {
  // A view of the source with other contents: the source may be shared, and cloning it is slow.
  const document = Object.assign(Object.create(source) as Document, { contents: root, directives: undefined });
  const write = () => document.toString({ lineWidth: 0, directives: false });
  const text = write();
  if (text.search(needsEscape) < 0) return text;
  visit(root, {
    Scalar(_, node) {
      if (String(node.value).search(needsEscape) >= 0) node.type = 'QUOTE_DOUBLE';
    },
  });
  return escapeForTalos(write());
}
