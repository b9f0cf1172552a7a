/** Path of the inventory in a state directory. */
export const inventoryIn = (stateDirectory: string): string => `${stateDirectory}/inventory.jsonl`;
