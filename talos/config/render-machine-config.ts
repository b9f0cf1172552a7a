import { contractOf, isContractAtLeast } from '../document/talos-contract.ts';
import type { PlainDocument } from '../document-builder/config-document.ts';
import { applyPatches } from '../patch/apply-patches.ts';
import { connectivityProbe } from './documents/connectivity-probe.ts';
import { kubernetesDocuments } from './documents/kubernetes-documents.ts';
import { mainDocument } from './documents/main-document.ts';
import { networkDocuments } from './documents/network-documents.ts';
import { systemDocuments } from './documents/system-documents.ts';
import type { MachineConfigRequest } from './machine-config-request.ts';
import { patchLayersOf } from './patches/config-patches.ts';
import { renderConfigText } from './render-config-text.ts';

/**
 * Renders one machine's config as YAML for the rack file's Talos version: the Talos generator's defaults, the rack
 * file's settings, and its patches. The result is deterministic and contains secrets. Throws `talos/contract-unknown`,
 * `talos/disk-not-nameable` and `talos/patch-refused`.
 */
export function renderMachineConfig(request: MachineConfigRequest): string {
  const { spec, machine } = request;
  const config = renderUnpatchedConfig(request);
  const layers = patchLayersOf(spec, machine);
  const isPatched = Object.values(layers).some((layer) => layer.length > 0);
  return isPatched ? applyPatches(config, layers, contractOf(spec.talos.version)) : config;
}

/** Like `renderMachineConfig`, without the rack file's patches. */
export const renderUnpatchedConfig = (request: MachineConfigRequest): string =>
  renderConfigText(machineConfigDocuments(request));

/** Talos 1.11 uses one document, 1.12 and 1.13 split out the network, and 1.14 splits out nearly everything. */
function machineConfigDocuments(request: MachineConfigRequest): PlainDocument[] {
  const { form: contract = contractOf(request.spec.talos.version) } = request;
  const main = mainDocument(contract, request);
  // A 1.11-style config on an upgraded machine still needs the probe, as a separate document.
  if (!isContractAtLeast(contract, 'v1.12')) return [main, ...connectivityProbe(request.spec, request.machine)];
  if (!isContractAtLeast(contract, 'v1.14')) return [main, ...networkDocuments(contract, request)];
  return [
    main,
    ...systemDocuments(contract, request),
    ...networkDocuments(contract, request),
    ...kubernetesDocuments(contract, request),
  ];
}
