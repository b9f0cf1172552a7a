import { checkFields } from '../document/check-fields.ts';
import { cloneNode } from '../document/clone-node.ts';
import { type ConfigDocument, type ConfigProblem, titleOf } from '../document/config-document.ts';
import { type ParsedDocuments, parseDocuments } from '../document/parse-documents.ts';
import { isContractAtLeast, type TalosContract } from '../document/talos-contract.ts';
import { checkConflicts } from '../validate/check-conflicts.ts';
import { applyJsonPatch } from './apply-json-patch.ts';
import { MergeError } from './merge-error.ts';
import { parsePatch } from './parse-patch.ts';
import { extractDeletions } from './patch-deletions.ts';
import { type PatchDocument, type PatchTarget, patchDocuments, renderDocuments } from './patch-documents.ts';
import { type PatchProblem, patchRefused } from './patch-faults.ts';

export interface ConfigPatch {
  /** Origin of the text, for messages. */
  readonly file: string;
  readonly text: string;
}

/** Patch layers, in the order that they are applied. Machine patches come last and take precedence. */
export interface PatchLayers {
  readonly all?: readonly ConfigPatch[];
  readonly role?: readonly ConfigPatch[];
  readonly class?: readonly ConfigPatch[];
  readonly machine?: readonly ConfigPatch[];
}

const order = ['all', 'role', 'class', 'machine'] as const satisfies (keyof PatchLayers)[];

/**
 * Applies all patches as this Talos minor does: as strategic merges, or as JSON patches (RFC 6902) if a patch is a
 * list. Throws `talos/patch-refused` with the location of every
 * problem, and never quotes a value.
 */
export function applyPatches(config: string, layers: PatchLayers, minor: TalosContract): string {
  const { patched, problems } = tryPatches(config, layers, minor);
  if (problems.length > 0) throw patchRefused({ problems }, { places: problems.map(({ place }) => place) });
  return patched;
}

/** Like `applyPatches`, but returns the problems and skips the patches that have any. */
function tryPatches(
  config: string,
  layers: PatchLayers,
  minor: TalosContract,
): { readonly patched: string; readonly problems: readonly PatchProblem[] } {
  const problems: PatchProblem[] = [];
  const base = parseDocuments(config);
  problems.push(...base.problems.map((problem) => toPatchProblem(problem, 'the config')));
  problems.push(
    ...base.documents
      .flatMap((document) => checkFields(document, minor))
      .map((problem) => toPatchProblem(problem, 'the config')),
  );
  problems.push(...checkConflicts(base.documents, minor).map((problem) => toPatchProblem(problem, 'the config')));
  let documents = base.documents;
  for (const patch of order.flatMap((layer) => layers[layer] ?? [])) {
    const found: PatchProblem[] = [];
    // Work on a copy, so that a rejected patch does not affect later ones.
    const copy = documents.map((document) => ({ ...document, root: cloneNode(document.root) }));
    const patched = patchInPlace(copy, patch, { minor }, found);
    if (found.length === 0) documents = patched;
    problems.push(...found);
  }
  return { patched: renderDocuments(documents), problems };
}

/** Applies one patch by editing the documents. If it adds to `problems`, they are no longer usable. */
export function patchInPlace(
  documents: readonly ConfigDocument[],
  { file, text }: ConfigPatch,
  target: PatchTarget,
  problems: PatchProblem[],
): readonly ConfigDocument[] {
  const { minor, isGenerated = false } = target;
  const parsed = parsePatch(text);
  if ('operations' in parsed) {
    // A generated single-document config may be followed by a network probe.
    const [main, ...others] = documents.filter(({ kind }) => !(isGenerated && kind === 'TCPProbeConfig'));
    if (main === undefined || others.length > 0) {
      const message = 'is a JSON patch, which Talos supports only for single-document configs';
      problems.push({ place: { file, path: '' }, message });
      return documents;
    }
    const refusal = catchMergeError(() => applyJsonPatch(main.root, parsed.operations, isGenerated));
    if (refusal !== undefined)
      problems.push({ place: place(file, refusal.path, parsed.lineOf(refusal.at)), message: refusal.message });
    const checked = refusal === undefined ? checkFields(main, minor) : [];
    problems.push(...checked.map((problem) => toPatchProblem({ ...problem, line: 0 }, file)));
    return documents;
  }
  const patch = readPatch(parsed, file, minor, problems);
  const { documents: patched, refusals } = patchDocuments(documents, patch, target);
  for (const { document, refusal } of refusals) {
    const line = document.lineOf(refusal.at);
    problems.push({ place: place(file, refusal.path, line), message: `${titleOf(document)}: ${refusal.message}` });
  }
  if (problems.length === 0)
    problems.push(...checkConflicts(patched, minor).map((problem) => toPatchProblem(problem, file)));
  return patched;
}

function readPatch(
  parsed: ParsedDocuments,
  file: string,
  minor: TalosContract,
  problems: PatchProblem[],
): readonly PatchDocument[] {
  problems.push(...parsed.problems.map((problem) => toPatchProblem(problem, file)));
  // Since 1.14, Talos checks only the patched result for conflicts.
  if (!isContractAtLeast(minor, 'v1.14'))
    problems.push(...checkConflicts(parsed.documents, minor).map((problem) => toPatchProblem(problem, file)));
  if (parsed.documents.length === 0 && parsed.problems.length === 0) {
    problems.push({ place: { file, path: '' }, message: 'contains no documents' });
  }
  return parsed.documents.flatMap((document) => {
    let deletions: ReturnType<typeof extractDeletions> | undefined;
    const refusal = catchMergeError(() => {
      deletions = extractDeletions(document.root);
    });
    if (refusal !== undefined) {
      const line = document.lineOf(refusal.at);
      problems.push({ place: place(file, refusal.path, line), message: `${titleOf(document)}: ${refusal.message}` });
    }
    if (deletions === undefined) return [];
    if (!deletions.isEmpty)
      problems.push(...checkFields(document, minor).map((problem) => toPatchProblem(problem, file)));
    return [{ ...document, ...deletions }];
  });
}

function catchMergeError(change: () => void): MergeError | undefined {
  try {
    change();
    return undefined;
  } catch (thrown) {
    if (thrown instanceof MergeError) return thrown;
    throw thrown;
  }
}

const place = (file: string, path: string, line: number | undefined) => ({
  file,
  path,
  ...(line === undefined || line === 0 ? {} : { line }),
});

const toPatchProblem = ({ document, path, line, message }: ConfigProblem, file: string): PatchProblem => ({
  place: place(file, path, line),
  message: `${document}: ${message}`,
});
