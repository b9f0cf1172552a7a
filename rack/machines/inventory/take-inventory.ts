import { Fault, faultFrom } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { emptyRack, latestFactTime, observe, type Rack } from '../../../core/machines/rack.ts';
import type { Clock } from '../../../core/ports.ts';
import type { OnProgress } from '../../../core/progress.ts';
import { queryEach } from '../query-each.ts';
import type { Inventory } from './open-inventory.ts';
import type { SubnetScan } from './scan-subnets.ts';

export interface TakeOptions {
  readonly inventory: Inventory;
  /** Addresses to inspect in addition to the last known addresses in the inventory. */
  readonly addresses: readonly string[];
  readonly scan?: SubnetScan | undefined;
  readonly signal: AbortSignal;
  readonly onProgress?: OnProgress | undefined;
}

export interface TakePorts {
  readonly clock: Pick<Clock, 'now'>;
  /** If omitted, no machine is contacted and only the inventory is used. */
  readonly read?: ((address: string, signal: AbortSignal) => Promise<TalosObservation>) | undefined;
}

/** An address that responded or was passed explicitly, but whose machine could not be identified. */
export interface Unidentified {
  readonly address: string;
  readonly reason: string;
}

/**
 * Inspects each known or given address once and updates the inventory. Changes no machine; an unreachable one is not an
 * error.
 */
export async function takeInventory(
  { inventory, addresses, scan, signal, onProgress }: TakeOptions,
  { clock, read }: TakePorts,
): Promise<{ readonly rack: Rack; readonly unidentified: readonly Unidentified[] }> {
  let rack: Rack = inventory.facts.reduce(observe, emptyRack);
  if (read === undefined) return { rack, unidentified: [] };
  const unidentified = new Map<string, string>();
  const inspected = new Set<string>();
  const inspect = async (address: string) => {
    if (inspected.has(address) || signal.aborted) return;
    inspected.add(address);
    try {
      const observation = await read(address, signal);
      rack = observe(rack, {
        kind: 'talos',
        observation,
        at: Math.max(clock.now().getTime(), latestFactTime(rack) + 1),
      });
    } catch (thrown) {
      if (!(thrown instanceof Fault)) throw thrown;
      const isUnreachable = thrown.code === 'talos/unreachable';
      if (!isUnreachable || addresses.includes(address)) unidentified.set(address, faultFrom(thrown).message);
    }
  };
  const known = [...rack.machines.values()].flatMap(({ address }) => address ?? []);
  await queryEach([...new Set([...known, ...addresses])], inspect, onProgress);
  await scan?.(inspect, signal);
  for (const machine of rack.machines.values()) if (machine.talos !== undefined) inventory.note(machine);
  return { rack, unidentified: [...unidentified].map(([address, reason]) => ({ address, reason })) };
}
