import { describe, expect, it } from 'vitest';
import type { Disk, TalosObservation } from '../../core/machines/machine.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import type { DiskId } from '../../rack/machines/matching/resolve-disk.ts';
import type { TalosClient } from '../../talos/index.ts';
import { fakeSecrets } from '../../talos/testing/fake-secrets.ts';
import { healthySpec, observationOf } from '../preflight/testing/healthy-rack.ts';
import { type ConfigureMachine, configureMachine } from './configure-machine.ts';

const disk = (name: string, serial: string): Disk => ({
  name,
  serial,
  path: `/dev/${name}`,
  sizeBytes: 1n,
  transport: 'nvme',
  rotational: false,
  readOnly: false,
  signatures: [],
});
const job = (approved: string | undefined, ...disks: Disk[]): ConfigureMachine => ({
  spec: {} as ConfigureMachine['spec'],
  entry: {
    name: 'cp-1',
    role: 'controlplane',
    mac: parseMac('52:54:00:00:00:01')!,
    address: '10.0.0.11',
    disk: { serial: 'S1' },
  },
  observation: { address: '10.0.0.200', links: [], addresses: [], disks } as unknown as TalosObservation,
  secrets: {} as ConfigureMachine['secrets'],
  approved: approved as DiskId | undefined,
  recordDiskLayout: async () => undefined,
  recordConfig: async () => undefined,
});

describe('configureMachine', () => {
  it.each<[string, ConfigureMachine]>([
    ['no disk was approved', job(undefined, disk('sda', 'S1'))],
    ['another disk was approved', job('serial S2', disk('sda', 'S1'))],
    ['the approved disk is gone', job('serial S1', disk('sda', 'S2'))],
    ['two disks have the same serial', job('serial S1', disk('sda', 'S1'), disk('sdb', 'S1'))],
  ])('sends nothing when %s', async (_what, unsafe) => {
    const sent: string[] = [];
    const client = {
      applyConfiguration: async ({ config }: { config: string }) => sent.push(config),
    } as unknown as TalosClient;
    await expect(configureMachine(unsafe, client, new AbortController().signal)).rejects.toMatchObject({
      code: 'installer/disk-changed',
    });
    expect(sent).toEqual([]);
  });

  it('records the disk contents and the config right before sending the config', async () => {
    const [entry] = healthySpec.machines;
    const did: string[] = [];
    const client = { applyConfiguration: async () => void did.push('sent') } as unknown as TalosClient;
    const recordDiskLayout = async ({ path }: Disk, id: DiskId) => void did.push(`kept ${path}, ${id}`);
    await configureMachine(
      {
        spec: healthySpec,
        entry: entry!,
        observation: observationOf(1),
        secrets: fakeSecrets,
        approved: 'serial S1' as DiskId,
        recordDiskLayout,
        recordConfig: async () => void did.push('kept the config'),
      },
      client,
      new AbortController().signal,
    );
    expect(did).toEqual(['kept /dev/nvme0n1, serial S1', 'kept the config', 'sent']);
  });

  it('sends nothing when the link for the address is ambiguous', async () => {
    const client = { applyConfiguration: () => Promise.reject(new Error('sent')) } as unknown as TalosClient;
    const unsafe = job('serial S1', disk('sda', 'S1'));
    await expect(configureMachine(unsafe, client, new AbortController().signal)).rejects.toMatchObject({
      code: 'installer/no-link',
    });
  });
});
