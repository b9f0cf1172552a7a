import type { Machine } from '../../../core/machines/machine.ts';
import { emptyRack, observe } from '../../../core/machines/rack.ts';
import type { Files } from '../../../core/ports.ts';
import { inventoryPath } from './inventory-path.ts';
import { openInventory } from './open-inventory.ts';

/** Reads the machines that earlier commands recorded in these state directories. */
export async function readSeenMachines(
  stateDirectories: readonly string[],
  files: Pick<Files, 'readText' | 'writeAtomically' | 'appendDurably'>,
): Promise<readonly Machine[]> {
  const inventories = await Promise.all(stateDirectories.map((state) => openInventory(inventoryPath(state), files)));
  const facts = inventories.flatMap((inventory) => inventory.facts);
  return [...facts.reduce(observe, emptyRack).machines.values()];
}
