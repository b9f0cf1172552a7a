import { describe, expect, it } from 'vitest';
import type { DiskId } from '../machines/matching/resolve-disk.ts';
import { decodeMachineHistory, encodeMachineSnapshot } from './machine-history.ts';

describe('decodeMachineHistory', () => {
  it('decodes what was encoded for a machine', () => {
    const told = { bootMark: 'b1', disk: 'serial S1' as DiskId, macs: ['mac-1', 'mac-2'] };
    const past = { uncertain: true, confirmed: false, memory: encodeMachineSnapshot(told) };
    expect(decodeMachineHistory(past)).toEqual({ ...told, isUncertain: true, isConfirmed: false, wasStarted: true });
  });

  it('decodes the single MAC address of older journals, and none if nothing is recorded', () => {
    const past = { uncertain: false, confirmed: true };
    expect(decodeMachineHistory({ ...past, memory: { mac: 'mac-1' } }).macs).toEqual(['mac-1']);
    expect(decodeMachineHistory(past)).toEqual({ isUncertain: false, isConfirmed: true, wasStarted: true, macs: [] });
  });
});
