import type { Machine } from '../../../core/machines/machine.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';

/** How long earlier addresses stay relevant. Firmware, Talos and an impostor may each get a different one. */
const otherAddressesFor: Millis = minutes(5);

/**
 * The addresses at which a machine may respond: its latest and its other recent ones. `now` is in epoch milliseconds.
 */
export const addressesOf = ({ address, addresses = [] }: Machine, now: number): readonly string[] => [
  ...(address === undefined ? [] : [address]),
  ...addresses.filter(({ at }) => now - at < otherAddressesFor).map((one) => one.address),
];
