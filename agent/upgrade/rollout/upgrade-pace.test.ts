import { describe, expect, it } from 'vitest';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type BatchOptions, batchesOf } from './upgrade-pace.ts';

const named = (name: string) => ({ name, role: name.startsWith('cp') ? 'controlplane' : 'worker' }) as MachineSpec;
const machines = ['cp-1', 'cp-2', 'w-1', 'w-2', 'w-3', 'w-4', 'w-5'].map(named);
const waves = (more: Partial<BatchOptions>, all = machines) =>
  batchesOf(all, {
    canary: undefined,
    workers: { count: 1 },
    allWorkers: 5,
    begun: [],
    isAlone: () => false,
    ...more,
  }).map((wave) => wave.map(({ name }) => name).join('+'));

describe('batchesOf', () => {
  it('upgrades one machine at a time by default', () => {
    expect(waves({})).toEqual(machines.map(({ name }) => name));
  });

  it('batches the given number of workers, and never two control planes', () => {
    expect(waves({ workers: { count: 2 } })).toEqual(['cp-1', 'cp-2', 'w-1+w-2', 'w-3+w-4', 'w-5']);
    expect(waves({ workers: { percent: 60 } })).toEqual(['cp-1', 'cp-2', 'w-1+w-2+w-3', 'w-4+w-5']);
    expect(waves({ workers: { percent: 1 } })).toHaveLength(7);
  });

  it('does not batch workers from different failure domains', () => {
    const placed = machines.map((one, at) => ({ ...one, failureDomain: { rack: `r-${at % 2}` } }));
    expect(waves({ workers: { count: 2 } }, placed)).toEqual(['cp-1', 'cp-2', 'w-1+w-3', 'w-5', 'w-2+w-4']);
  });

  it('upgrades the canary first and alone', () => {
    expect(waves({ canary: 'w-3', workers: { count: 4 } })).toEqual(['w-3', 'cp-1', 'cp-2', 'w-1+w-2+w-4+w-5']);
  });

  it('resumes unfinished machines first, even before the canary', () => {
    const started = ['w-2', 'w-4'];
    expect(waves({ begun: started, canary: 'w-1', workers: { count: 9 } })).toEqual([
      'w-2+w-4',
      'w-1',
      'cp-1',
      'cp-2',
      'w-3+w-5',
    ]);
  });

  it('upgrades a machine that may hold volume replicas alone', () => {
    const isAlone = (name: string) => name === 'w-2';
    expect(waves({ workers: { count: 9 }, isAlone })).toEqual(['cp-1', 'cp-2', 'w-1+w-3+w-4+w-5', 'w-2']);
  });
});
