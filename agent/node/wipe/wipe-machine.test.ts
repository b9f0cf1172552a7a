import { describe, expect, it } from 'vitest';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { DiskId } from '../../../rack/machines/matching/resolve-disk.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { recordedDisks } from '../../../test/recorded/recorded-disks.ts';
import { wipeMachine } from './wipe-machine.ts';

const entry: MachineSpec = { name: 'cp-1', role: 'controlplane', address: '10.0.0.11', disk: { serial: 'VB0001' } };
const clean: TalosObservation = { address: '10.0.0.200', ...inMaintenance, links: [], disks: recordedDisks };
const { signal } = new AbortController();

const check = (now: Partial<TalosObservation>, approved?: string) =>
  wipeMachine({
    entry,
    approved: approved as DiskId | undefined,
    find: async () => ({ ...clean, ...now }),
    wipe: async () => undefined,
  }).check({ uncertain: false, confirmed: false }, signal);

describe('wipeMachine', () => {
  it('wipes only the disk that was shown', async () => {
    expect(await check({ systemDisk: 'vda', holdsMeta: true }, 'serial VB0001')).toMatchObject({
      kind: 'todo',
      reason: mentioning('/dev/vda'),
    });
    await expect(check({ systemDisk: 'sda', holdsMeta: true }, 'serial VB0001')).rejects.toMatchObject({
      code: 'installer/disk-changed',
    });
    await expect(check({ systemDisk: 'sdd' })).rejects.toMatchObject({ code: 'installer/old-disk-nameless' });
  });

  it('is done only after a reboot, before which Talos would skip the install', async () => {
    expect(await check({ holdsMeta: true }, 'serial VB0001')).toMatchObject({
      kind: 'blocked',
      reason: expect.stringContaining('power-cycle cp-1') as string,
    });
    expect(await check({}, 'serial VB0001')).toEqual({ kind: 'done' });
  });

  it('does not touch a machine that runs from its disk', async () => {
    await expect(check({ mode: 'configured', systemDisk: 'vda' }, 'serial VB0001')).rejects.toMatchObject({
      code: 'installer/wipe-of-running',
    });
  });
});
