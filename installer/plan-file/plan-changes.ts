import { faultFrom } from '../../core/fault.ts';
import type { Rack } from '../../core/machines/rack.ts';
import type { PlannedChange } from '../../core/plan/plan-view.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { resolveDisk } from '../../rack/machines/matching/resolve-disk.ts';
import { resolveLinks } from '../../rack/machines/matching/resolve-links.ts';
import { resolveMachine } from '../../rack/machines/matching/resolve-machines.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import {
  connectTalos,
  contractOf,
  createSecrets,
  diffConfigs,
  renderMachineConfig,
  resourceKinds,
} from '../../talos/index.ts';

/**
 * Computes each machine's config changes, without secrets, against its running config or an empty one. If the cluster
 * has no secrets yet, temporary ones are used.
 */
export async function planChanges(
  open: OpenRack,
  { rack }: { readonly rack: Rack },
): Promise<ReadonlyMap<string, readonly PlannedChange[]>> {
  const { spec } = open.options.rackFile;
  const { random } = open.ports;
  const secrets = (await open.secrets.read()) ?? (await createSecrets(open.ports));
  const changes = await Promise.all(
    spec.machines.map(async (entry) => {
      const resolution = resolveMachine(entry, spec, rack);
      const talos = resolution.kind === 'found' ? resolution.machine.talos : undefined;
      const choice = talos === undefined ? undefined : resolveDisk(entry.disk, talos.disks);
      if (talos === undefined || choice?.kind !== 'one') return [];
      const before = talos.mode === 'configured' ? await runningConfig(open, entry) : '';
      if (before === undefined) return [];
      const links = resolveLinks(entry, talos);
      const after = renderMachineConfig({ spec, machine: entry, secrets, installDisk: choice.disk, ...links });
      return [[entry.name, diffConfigs(before, after, { minor: contractOf(spec.talos.version), random })] as const];
    }),
  );
  return new Map(changes.flat());
}

/** Reads the running config of a machine that was found installed; otherwise `undefined`. */
export async function installedConfig(open: OpenRack, rack: Rack, machine: MachineSpec): Promise<string | undefined> {
  const resolution = resolveMachine(machine, open.options.rackFile.spec, rack);
  const isInstalled = resolution.kind === 'found' && resolution.machine.talos?.mode === 'configured';
  return isInstalled ? runningConfig(open, machine) : undefined;
}

/** Reads a machine's running config, or returns `undefined` if it is unavailable. */
async function runningConfig(
  { secrets, options }: OpenRack,
  { name, address }: MachineSpec,
): Promise<string | undefined> {
  const keys = await secrets.keys();
  if (keys === undefined) return undefined;
  const client = connectTalos({ address, keys });
  try {
    const { namespace, type } = resourceKinds.machineConfigs;
    const resource = await client.cosiGet({ namespace, type, id: 'v1alpha1' }, { signal: options.stop });
    return typeof resource?.spec === 'string' ? resource.spec : undefined;
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind === 'bug') throw fault;
    options.emit({ type: 'plan.doubted', reason: `The plan omits the config changes of ${name}: ${fault.message}` });
    return undefined;
  } finally {
    client.close();
  }
}
