/** Path of the inventory in a state directory. */
export const inventoryPath = (stateDirectory: string): string => `${stateDirectory}/inventory.jsonl`;
