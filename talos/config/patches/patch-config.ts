import type { ConfigDocument, ConfigProblem } from '../../document/config-document.ts';
import { contractOf, isContractAtLeast, type TalosContract, talosContracts } from '../../document/talos-contract.ts';
import { buildDocument } from '../../document-builder/build-document.ts';
import { type ConfigPatch, patchInPlace } from '../../patch/apply-patches.ts';
import { isJsonPatch } from '../../patch/parse-patch.ts';
import type { PatchProblem } from '../../patch/patch-faults.ts';
import { findLayoutConflicts } from '../../validate/check-overlaps.ts';
import { machineConfigDocuments } from '../documents/machine-config-documents.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { completeMinimalConfig, minimalBase } from '../minimal/minimal-base.ts';
import { yieldDefaults } from './yield-defaults.ts';

/** A generated config in one layout, with patches applied. */
export interface PatchedConfig {
  readonly form: TalosContract;
  readonly documents: readonly ConfigDocument[];
  /** Why patches could not be applied, each with the index of its patch. Those patches were skipped. */
  readonly refused: readonly (PatchProblem & { readonly index: number })[];
  /** Settings that the patches and this layout put in different places. */
  readonly conflicts: readonly ConfigProblem[];
}

/** Generates a config in the layout of `form` and applies patches as the rack file's Talos version does. */
export function patchConfig(
  request: MachineConfigRequest,
  patches: readonly ConfigPatch[],
  form: TalosContract,
): PatchedConfig {
  const minor = contractOf(request.spec.talos.version);
  const isMinimal = request.spec.configBase === 'minimal';
  const refused: PatchedConfig['refused'][number][] = [];
  const accepted: ConfigPatch[] = [];
  const apply = (documents: readonly ConfigDocument[], patch: ConfigPatch, problems: PatchProblem[] = []) =>
    patchInPlace(documents, patch, { minor, isGenerated: true }, problems);
  // A failed patch may have been applied in part, so the config is then built again without it.
  const build = () => {
    const generated = isMinimal
      ? minimalBase(request, patches)
      : machineConfigDocuments({ ...request, form }).map(buildDocument);
    return accepted.reduce<readonly ConfigDocument[]>((documents, patch) => apply(documents, patch), generated);
  };
  let documents = build();
  for (const [index, patch] of patches.entries()) {
    const problems: PatchProblem[] = [];
    const patched = apply(documents, patch, problems);
    if (problems.length === 0) accepted.push(patch);
    refused.push(...problems.map((problem) => ({ ...problem, index })));
    documents = problems.length === 0 ? patched : build();
  }
  if (isMinimal) completeMinimalConfig(documents, request);
  else if (accepted.length > 0) documents = yieldDefaults(documents, accepted, request, form);
  return { form, documents, refused, conflicts: findLayoutConflicts(documents, minor) };
}

/**
 * Patches a config in the layout that the machine has, or else in the newest layout that the patches fit. Talos still
 * accepts its older layouts, and an upgraded machine keeps its own, so patches survive a change of version. If no
 * layout fits, the result is the one with the fewest problems.
 */
export function patchFittingConfig(request: MachineConfigRequest, patches: readonly ConfigPatch[]): PatchedConfig {
  if (request.form !== undefined) return patchConfig(request, patches, request.form);
  const minor = contractOf(request.spec.talos.version);
  // The patches of a minimal base choose its layout.
  if (request.spec.configBase === 'minimal') return patchConfig(request, patches, minor);
  const countOf = ({ refused, conflicts }: PatchedConfig) => refused.length + conflicts.length;
  const needsSingleDocument = patches.some(({ text }) => isJsonPatch(text) || singleDocumentKeys.test(text));
  const older: readonly TalosContract[] = [
    ...(isContractAtLeast(minor, 'v1.14') ? (['v1.13'] as const) : []),
    ...(needsSingleDocument && minor !== talosContracts[0] ? [talosContracts[0]] : []),
  ];
  return older.reduce(
    (best, form) => {
      if (countOf(best) === 0) return best;
      const other = patchConfig(request, patches, form);
      return countOf(other) < countOf(best) ? other : best;
    },
    patchConfig(request, patches, minor),
  );
}

/** Keys that conflict with what Talos 1.12 and later generate. */
const singleDocumentKeys = /\b(extraKernelArgs|stableHostname)\b/;
