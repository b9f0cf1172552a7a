import { isMap, isSeq } from 'yaml';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type ConfigDocument, nodeAt, textOf } from '../../document/config-document.ts';
import { parseDocuments } from '../../document/parse-documents.ts';
import { placeholderRequest } from '../placeholder-request.ts';
import { buildMachineConfig } from '../render-machine-config.ts';

/** Lists the kernel modules that a machine's patched config loads. Throws `talos/patch-refused`. */
export const kernelModules = (spec: RackSpec, machine: MachineSpec): string[] =>
  modulesOf(buildMachineConfig(placeholderRequest(spec, machine)));

/** Lists the kernel modules that a config loads. */
export const kernelModulesIn = (config: string): string[] => modulesOf(parseDocuments(config).documents);

function modulesOf(documents: readonly ConfigDocument[]): string[] {
  return documents.flatMap(({ kind, name, root }) => {
    if (kind === 'KernelModuleConfig') return [name];
    const modules = kind === '' ? nodeAt(root, 'machine', 'kernel', 'modules') : undefined;
    return isSeq(modules) ? modules.items.map((one) => (isMap(one) ? textOf(nodeAt(one, 'name')) : '')) : [];
  });
}
