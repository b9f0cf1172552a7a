import { isMap, isSeq } from 'yaml';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { nodeAt, textOf } from '../../document/config-document.ts';
import { parseDocuments } from '../../document/parse-documents.ts';
import { placeholderRequest } from '../placeholder-request.ts';
import { renderMachineConfig } from '../render-machine-config.ts';

/** Lists the kernel modules that a machine's patched config loads. Throws `talos/patch-refused`. */
export const kernelModules = (spec: RackSpec, machine: MachineSpec): string[] =>
  kernelModulesIn(renderMachineConfig(placeholderRequest(spec, machine)));

/** Lists the kernel modules that a config loads. */
export function kernelModulesIn(config: string): string[] {
  const { documents } = parseDocuments(config);
  return documents.flatMap(({ kind, name, root }) => {
    if (kind === 'KernelModuleConfig') return [name];
    const modules = kind === '' ? nodeAt(root, 'machine', 'kernel', 'modules') : undefined;
    return isSeq(modules) ? modules.items.map((one) => (isMap(one) ? textOf(nodeAt(one, 'name')) : '')) : [];
  });
}
