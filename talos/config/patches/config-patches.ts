import { stringify } from 'yaml';
import type { ConfigPatchSpec, MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ConfigPatch, PatchLayers } from '../../patch/apply-patches.ts';
import { renderConfigText } from '../render-config-text.ts';

/** Returns a machine's patches by layer: all machines, role, class and machine. */
export function patchLayersOf(spec: RackSpec, machine: MachineSpec): Required<PatchLayers> {
  const { role, class: name } = machine;
  const { classes = {}, patches = {} } = spec;
  const layer = (where: string, list: readonly ConfigPatchSpec[] = []): ConfigPatch[] =>
    list.map((patch, index) => ({ file: patch.file ?? `${where}[${index}]`, text: patchText(patch) }));
  return {
    all: layer('patches.all', patches.all),
    role: layer(`patches.${role}`, patches[role]),
    class: name === undefined ? [] : layer(`classes.${name}.patches`, classes[name]?.patches),
    machine: layer(`machines.${machine.name}.patches`, machine.patches),
  };
}

/** Renders a patch as text: a JSON patch if it is a list, otherwise a strategic merge patch. */
export function patchText({ file, inline }: ConfigPatchSpec): string {
  if (inline === undefined) throw new Error(`the patch ${String(file)} was not loaded`);
  if (typeof inline === 'string') return inline;
  return Array.isArray(inline) ? stringify(inline, { version: '1.1' }) : renderConfigText([inline]);
}
