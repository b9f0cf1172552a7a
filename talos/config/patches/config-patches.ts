import { stringify } from 'yaml';
import type { ConfigPatchSpec, MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ConfigPatch, PatchLayers } from '../../patch/apply-patches.ts';
import { renderConfigText } from '../render-config-text.ts';

/** Returns a machine's patches by layer: all machines, role, class and machine. By default they are as written, without secrets. */
export function patchLayersOf(spec: RackSpec, machine: MachineSpec, textOf = patchText): Required<PatchLayers> {
  const { role, class: name } = machine;
  const { classes = {}, patches = {} } = spec;
  const layer = (where: string, list: readonly ConfigPatchSpec[] = []): ConfigPatch[] =>
    list.map((patch, index) => ({ file: patch.file ?? `${where}[${index}]`, text: textOf(patch) }));
  return {
    all: layer('patches.all', patches.all),
    role: layer(`patches.${role}`, patches[role]),
    class: name === undefined ? [] : layer(`classes.${name}.patches`, classes[name]?.patches),
    machine: layer(`machines.${machine.name}.patches`, machine.patches),
  };
}

/** Lists a machine's patches, with secrets filled in, in the order that they are applied, each with its layer and its index there. */
export function orderedPatches(
  spec: RackSpec,
  machine: MachineSpec,
): (ConfigPatch & { readonly layer: keyof PatchLayers; readonly index: number })[] {
  const layers = patchLayersOf(spec, machine, (patch) => patch.filled?.reveal() ?? patchText(patch));
  return (['all', 'role', 'class', 'machine'] as const).flatMap((layer) =>
    layers[layer].map((patch, index) => ({ ...patch, layer, index })),
  );
}

/** Renders a patch as text: a JSON patch if it is a list, otherwise a strategic merge patch. */
export function patchText({ file, inline }: ConfigPatchSpec): string {
  if (inline === undefined) throw new Error(`the patch ${String(file)} was not loaded`);
  if (typeof inline === 'string') return inline;
  const text =
    texts.get(inline) ?? (Array.isArray(inline) ? stringify(inline, { version: '1.1' }) : renderConfigText([inline]));
  texts.set(inline, text);
  return text;
}

/** Generated patches apply to every machine, so each is serialized once. */
const texts = new WeakMap<object, string>();
