import type { TalosObservation } from '../../core/machines/machine.ts';
import type { ConfigProblem } from '../document/config-document.ts';
import { contractOf } from '../document/talos-contract.ts';
import { findMissingLinks } from '../validate/check-inventory.ts';
import type { MachineConfigRequest } from './machine-config-request.ts';
import { orderedPatches } from './patches/config-patches.ts';
import { placeholderDisk, placeholderSecrets } from './placeholder-request.ts';
import { buildMachineConfig } from './render-machine-config.ts';

/** Finds links that a machine's patches refer to and that it lacks. Throws the faults of `renderMachineConfig`. */
export function findMachineMismatches(
  request: Omit<MachineConfigRequest, 'secrets' | 'installDisk'>,
  machine: TalosObservation,
): ConfigProblem[] {
  if (orderedPatches(request.spec, request.machine).length === 0) return [];
  const documents = buildMachineConfig({ ...request, secrets: placeholderSecrets, installDisk: placeholderDisk });
  return findMissingLinks(documents, contractOf(request.spec.talos.version), machine);
}
