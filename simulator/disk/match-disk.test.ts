import { describe, expect, it } from 'vitest';
import type { DiskScenario } from '../scenario.ts';
import { matchDisk, parseInstallDisk } from './match-disk.ts';

const disk = (name: string, more: Partial<DiskScenario>): { hardware: DiskScenario } => ({
  hardware: {
    name,
    path: `/dev/${name}`,
    model: 'MODEL',
    sizeBytes: 480_000_000_000n,
    transport: 'nvme',
    rotational: false,
    signatures: [],
    ...more,
  },
});
const disks = [
  disk('loop0', { transport: '', serial: 'A1' }),
  disk('nvme0n1', { serial: 'A1' }),
  disk('nvme1n1', { serial: 'A2', sizeBytes: 4_000_000_000_000n }),
  disk('sda', { serial: 'B1', transport: 'sata', rotational: true }),
];
const find = (install: Parameters<typeof parseInstallDisk>[0]) => {
  const selector = parseInstallDisk(install);
  return 'problem' in selector ? selector.problem : matchDisk(selector, disks)?.hardware.name;
};

describe('the install disk', () => {
  it('is found by path, serial, glob, size and type', () => {
    expect(find({ disk: '/dev/sda' })).toBe('sda');
    expect(find({ diskSelector: { serial: 'A2' } })).toBe('nvme1n1');
    expect(find({ diskSelector: { serial: 'B*' } })).toBe('sda');
    expect(find({ diskSelector: { size: '>= 1TB' } })).toBe('nvme1n1');
    expect(find({ diskSelector: { type: 'hdd' } })).toBe('sda');
  });

  it('is the first match and never a loop device, and the selector overrides the path', () => {
    expect(find({ diskSelector: { serial: 'A*' }, disk: '/dev/sda' })).toBe('nvme0n1');
  });

  it('is undefined when no disk matches all terms', () => {
    expect(find({ diskSelector: { serial: 'A1', type: 'hdd' } })).toBeUndefined();
    expect(find({ disk: '/dev/sdz' })).toBeUndefined();
  });

  it('rejects selector terms that Talos does not support', () => {
    expect(find({})).toContain('required');
    expect(find({ diskSelector: { name: 'sda' } })).toContain('not supported');
    expect(find({ diskSelector: { size: 'big' } })).toContain('bad size');
  });
});
