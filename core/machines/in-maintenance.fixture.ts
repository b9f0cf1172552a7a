import type { TalosObservation } from './machine.ts';

/** Test defaults for a machine in maintenance mode. */
export const inMaintenance = {
  mode: 'maintenance',
  stage: 'maintenance',
  isReady: true,
  unmetConditions: [],
  version: 'v1.13.9',
  bootMark: '1',
  addresses: [],
  disks: [],
} satisfies Partial<TalosObservation>;
