import { Fault } from '../../../core/fault.ts';
import type { MachineListReport } from '../../../core/machines/machine-report.ts';
import type { OnProgress } from '../../../core/progress.ts';
import {
  addressesToScan,
  controlStateOf,
  inventoryPath,
  openInventory,
  readControlRequests,
  reportMachines,
  subnetScan,
  takeInventory,
} from '../../../rack/index.ts';
import { withoutVip } from '../../../rack/machines/without-vip.ts';
import { handleInterrupts } from '../handle-interrupts.ts';
import { racklessStateName, stateDirectoryOf } from '../paths/state-paths.ts';
import type { World } from '../world.ts';
import { loadCluster } from './load-cluster.ts';
import { loadRack } from './load-rack.ts';
import type { CollectFlags } from './rack-flags.ts';

/**
 * Inspects the configured and discovered machines, saves the inventory and returns a report. Without a rack file,
 * machines that are already configured cannot be identified. The inventory is not saved while another process holds the
 * rack lock.
 */
export async function collectMachines(
  path: string | undefined,
  flags: CollectFlags,
  world: World,
  onProgress?: OnProgress,
): Promise<MachineListReport> {
  const { clock, files, env } = world;
  const place = path === undefined ? undefined : await (flags.cached ? loadRack : loadCluster)(path, flags, world);
  const addresses = withoutVip(
    addressesToScan({ ranges: flags.scan ?? [], confirmed: flags.confirmScan ?? [] }),
    place?.rackFile.spec,
  );
  const stateDirectory = place?.stateDirectory ?? flags.state ?? stateDirectoryOf(racklessStateName, env);
  const reader = flags.cached ? undefined : (await import('./talos-reader.ts')).talosReader(place, world);
  const leaving = handleInterrupts(world, () => undefined);
  const lock = flags.cached || flags.keeps === false ? undefined : await lockIfFree(stateDirectory, world);
  try {
    const inventory = await openInventory(inventoryPath(stateDirectory), files);
    const { rack, unidentified } = await takeInventory(
      {
        inventory,
        addresses: [...(flags.address ?? []), ...(place?.rackFile.spec.machines.map(({ address }) => address) ?? [])],
        scan: addresses.length === 0 || reader === undefined ? undefined : subnetScan(addresses, { clock, ...reader }),
        signal: leaving.pause,
        onProgress,
      },
      { clock, read: reader?.read },
    );
    if (lock !== undefined) await inventory.flush();
    const { locked } = controlStateOf(await readControlRequests(stateDirectory, files));
    const now = clock.now().getTime();
    const renderTime = (at: number) => new Date(at).toISOString();
    return {
      apiVersion: 'rackwright.dev/v1alpha1',
      kind: 'MachineList',
      items: reportMachines(rack, { spec: place?.rackFile.spec, now, renderTime }).map((machine) => {
        const reason = locked.get(machine.name ?? '');
        return reason === undefined ? machine : { ...machine, locked: reason };
      }),
      unidentified: unidentified.map((one) => ({ ...one })),
    };
  } finally {
    leaving.forget();
    reader?.read.close();
    await lock?.release();
  }
}

async function lockIfFree(directory: string, world: World): Promise<{ release(): Promise<void> } | undefined> {
  await world.files.makeDirectory(directory, 0o700);
  try {
    return await world.lock(directory);
  } catch (thrown) {
    if (!(thrown instanceof Fault) || thrown.code !== 'platform/held-by-another') throw thrown;
    world.err.write(`${thrown.message}; the results are shown but not saved.\n`);
    return undefined;
  }
}
