import type { ConfigPatchSpec, MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { BootIntent } from '../../pxe/index.ts';
import { renderMaintenanceConfig } from '../../talos/index.ts';

/**
 * Adds the rack file's boot settings to an intent: the network boot method, how the machine is sent to its local disk,
 * and the config that Talos starts with in maintenance mode. Only machines in the rack file get that config, never an
 * unknown machine that is allowed to boot.
 */
export function withBootSettings(intent: BootIntent, spec: RackSpec): BootIntent {
  if (intent.kind === 'hold') return intent;
  const entry = spec.machines.find(({ name }) => name === intent.machine);
  if (intent.kind === 'local-disk') {
    const localDisk = entry?.boot?.localDisk ?? spec.boot.localDisk;
    return localDisk === 'silence' ? intent : { ...intent, through: localDisk };
  }
  const through = entry?.boot?.through ?? spec.boot.through;
  if (through === 'virtual-media')
    return { kind: 'hold', ...(entry && { machine: entry.name }), reason: 'boot.through is virtual-media' };
  const config = entry === undefined ? [] : maintenanceConfigOf(spec, entry);
  return {
    ...intent,
    ...(through === 'auto' ? {} : { through }),
    ...(config.length === 0 ? {} : { config: renderMaintenanceConfig(config) }),
  };
}

/** Returns a machine's maintenance config: the documents of the rack, its class and the machine, in that order. */
export function maintenanceConfigOf(
  { boot, classes = {} }: RackSpec,
  { class: of, maintenanceConfig = [] }: MachineSpec,
): readonly ConfigPatchSpec[] {
  const ofClass = of === undefined ? [] : (classes[of]?.maintenanceConfig ?? []);
  return [...boot.maintenanceConfig, ...ofClass, ...maintenanceConfig];
}
