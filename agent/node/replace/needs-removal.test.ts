import { describe, expect, it } from 'vitest';
import { needsRemoval, type Slot } from './needs-removal.ts';

const old = '3c:ec:ef:00:00:01';
const fresh = '3c:ec:ef:00:00:02';
const slot = (change: Partial<Slot>): Slot => ({
  entry: { mac: old as never },
  past: { isUncertain: false, isConfirmed: true, macs: [old] },
  uuid: 'c0ffee00-0000-4000-8000-000000000001',
  isAlive: false,
  isRemoved: false,
  ...change,
});

describe('needsRemoval', () => {
  it.each<[string, boolean, Partial<Slot>]>([
    ['it is installed and unreachable', true, {}],
    ['it is installed and reachable', false, { isAlive: true }],
    ['the rack file names another machine by MAC address', true, { entry: { mac: fresh as never }, isAlive: true }],
    [
      'the rack file names another machine by UUID',
      true,
      { entry: { uuid: 'c0ffee00-0000-4000-8000-000000000002' }, isAlive: true },
    ],
    [
      'the replacement is being installed and is unreachable',
      false,
      { past: { isUncertain: true, isConfirmed: false, macs: [fresh] }, entry: { mac: fresh as never } },
    ],
    [
      'its removal has started',
      true,
      { past: { isUncertain: false, isConfirmed: false, macs: [old] }, isRemoved: true },
    ],
    [
      'no machine was ever installed under the name',
      false,
      { past: { isUncertain: false, isConfirmed: false, macs: [] } },
    ],
  ])('%s: %s', (_when, expected, change) => {
    expect(needsRemoval(slot(change))).toBe(expected);
  });
});
