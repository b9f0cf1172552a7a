import { describe, expect, it } from 'vitest';
import { SimDisk } from './sim-disk.ts';

const blank = {
  name: 'nvme0n1',
  path: '/dev/nvme0n1',
  serial: 'S1',
  model: 'TEST',
  sizeBytes: 480n * 10n ** 9n,
  transport: 'nvme',
  rotational: false,
};

describe('SimDisk', () => {
  it('loses its contents, including old etcd data, when Talos is installed', () => {
    const disk = new SimDisk({ ...blank, signatures: [{ partition: 0, name: 'lvm2-pv' }] });
    disk.writeTalos('v1.13.9', 'first');
    disk.install!.etcd = { clusterId: 1n, memberId: 2n };
    disk.writeTalos('v1.13.9', 'second');
    expect(disk.signatures.map((one) => one.name)).not.toContain('lvm2-pv');
    expect(disk.install).toMatchObject({ config: 'second', etcd: undefined });
    expect(disk.wipes).toBe(2);
  });

  it('names partitions as the kernel does', () => {
    expect(new SimDisk({ ...blank, signatures: [] }).partitionName(3)).toBe('nvme0n1p3');
    expect(new SimDisk({ ...blank, name: 'sda', signatures: [] }).partitionName(3)).toBe('sda3');
  });

  it('erases single partitions or the whole disk', () => {
    const disk = new SimDisk({ ...blank, signatures: [] });
    disk.writeTalos('v1.13.9', 'config');
    disk.install!.etcd = { clusterId: 1n, memberId: 2n };
    disk.erasePartition('EPHEMERAL');
    expect(disk.install).toMatchObject({ config: 'config', etcd: undefined });
    disk.erasePartition('STATE');
    expect(disk.install).toMatchObject({ config: undefined });
    disk.erase();
    expect([disk.install, disk.signatures]).toEqual([undefined, []]);
  });
});
