import { describe, expect, it } from 'vitest';
import type { DiskId } from '../machines/choosing/resolve-disk.ts';
import { decodeMachinePast, encodeTold } from './machine-past.ts';

describe('decodeMachinePast', () => {
  it('decodes what was encoded for a machine', () => {
    const told = { bootMark: 'b1', disk: 'serial S1' as DiskId, macs: ['mac-1', 'mac-2'] };
    const past = { uncertain: true, confirmed: false, memory: encodeTold(told) };
    expect(decodeMachinePast(past)).toEqual({ ...told, isUncertain: true, isConfirmed: false, isBegun: true });
  });

  it('decodes the single MAC address of older journals, and none if nothing is recorded', () => {
    const past = { uncertain: false, confirmed: true };
    expect(decodeMachinePast({ ...past, memory: { mac: 'mac-1' } }).macs).toEqual(['mac-1']);
    expect(decodeMachinePast(past)).toEqual({ isUncertain: false, isConfirmed: true, isBegun: true, macs: [] });
  });
});
