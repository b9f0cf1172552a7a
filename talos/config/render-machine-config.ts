import type { ConfigDocument } from '../document/config-document.ts';
import { renderDocuments } from '../patch/patch-documents.ts';
import { layoutConflict, patchRefused } from '../patch/patch-faults.ts';
import type { MachineConfigRequest } from './machine-config-request.ts';
import { orderedPatches } from './patches/config-patches.ts';
import { patchFittingConfig } from './patches/patch-config.ts';

/**
 * Renders one machine's config as YAML for the rack file's Talos version: the Talos generator's defaults, the rack
 * file's settings, and its patches. The result is deterministic and contains secrets. Throws `talos/contract-unknown`,
 * `talos/disk-not-nameable`, `talos/patch-refused` and `talos/layout-conflict`.
 */
export const renderMachineConfig = (request: MachineConfigRequest): string =>
  renderDocuments(buildMachineConfig(request));

/** Like `renderMachineConfig`, but returns the documents, which saves writing and parsing their text. */
export function buildMachineConfig(request: MachineConfigRequest): readonly ConfigDocument[] {
  const { spec, machine } = request;
  const { documents, refused: problems, conflicts, form } = patchFittingConfig(request, orderedPatches(spec, machine));
  if (problems.length > 0) throw patchRefused({ problems }, { places: problems.map(({ place }) => place) });
  if (conflicts.length > 0) throw layoutConflict({ name: machine.name, form, conflicts });
  return documents;
}
