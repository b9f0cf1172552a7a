import type { TalosObservation } from '../../core/machines/machine.ts';

/** Summarizes the hardware: `Dell R650 serial ABC 64 GiB`. Empty if the machine reports none. */
export function describeHardware({ hardware = {} }: Pick<TalosObservation, 'hardware'>): string {
  const { system = {}, memory } = hardware;
  return [
    ...[system.vendor, system.product].filter((word) => word !== undefined),
    ...(system.serial === undefined ? [] : [`serial ${system.serial}`]),
    ...(memory === undefined ? [] : [`${Math.round(memory.totalMiB / 1024)} GiB`]),
  ].join(' ');
}
