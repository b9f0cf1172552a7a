import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { inMaintenance } from '../../core/machines/in-maintenance.fixture.ts';
import type { Disk, TalosObservation } from '../../core/machines/machine.ts';
import type { StepHistory } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { seconds } from '../../core/values/millis.ts';
import { powerCycleRequired } from '../../rack/machines/machine-faults.ts';
import type { DiskId } from '../../rack/machines/matching/resolve-disk.ts';
import { ActivityLog } from '../../talos/index.ts';
import { talosUnreachable } from '../../talos/wire/talos-faults.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { machineChecksFailed } from '../preflight/check-faults.ts';
import { installMachine } from './install-machine.ts';

const entry: MachineSpec = {
  name: 'cp-1',
  role: 'controlplane',
  mac: parseMac('52:54:00:00:00:01')!,
  address: '10.0.0.11',
  disk: { serial: 'S1' },
};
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
const maintenance: TalosObservation = {
  address: '10.0.0.200',
  ...inMaintenance,
  bootMark: 'boot-1',
  links: [{ name: 'eth0', mac: parseMac('52:54:00:00:00:01')!, isUp: true, isPhysical: true }],
  disks: [disk('sda', 'S1'), disk('sdb', 'S2')],
};
const configured: TalosObservation = {
  ...maintenance,
  address: '10.0.0.11',
  mode: 'configured',
  stage: 'booting',
  bootMark: 'boot-2',
  systemDisk: 'sda',
};
const never: StepHistory = { uncertain: false, confirmed: false };
const started: StepHistory = { uncertain: true, confirmed: false, memory: { bootMark: 'boot-1', disk: 'serial S1' } };

function step(
  observation: TalosObservation,
  more: {
    approved?: string;
    disk?: MachineSpec['disk'];
    clock?: VirtualClock;
    schematic?: string;
    refused?: Fault;
    log?: readonly string[];
  } = {},
) {
  const configuredAs: string[] = [];
  const heard = new ActivityLog();
  for (const line of more.log ?? []) heard.hear(line);
  let now: TalosObservation | Fault = observation;
  const { check, apply } = installMachine({
    entry: { ...entry, disk: more.disk ?? entry.disk },
    talosVersion: 'v1.13.9',
    ...(more.schematic === undefined ? {} : { schematic: more.schematic }),
    approved: (more.approved ?? 'serial S1') as DiskId,
    find: async () => {
      if (now instanceof Fault) throw now;
      return now;
    },
    clock: more.clock ?? new VirtualClock(),
    progress: { follow: () => heard, heard, lastWords: async () => ['installer: no space left'] },
    parallel: 20,
    gates: [],
    ...(more.refused === undefined ? {} : { refused: more.refused }),
    configure: async ({ address }) => void configuredAs.push(address),
  });
  const { signal } = new AbortController();
  const becomes = (next: Partial<TalosObservation>) => {
    now = { ...observation, ...next };
  };
  const becomeUnreachable = () => {
    now = talosUnreachable({ at: '10.0.0.11:50000', call: 'Version', reason: 'no answer in time' });
  };
  return {
    check: (past: StepHistory) => check(past, signal),
    apply: () => apply!(observation, signal),
    configuredAs,
    becomes,
    fallsSilent: becomeUnreachable,
  };
}

describe('installMachine', () => {
  it('is pending in maintenance mode, and records the boot ID and the approved disk', async () => {
    expect(await step(maintenance).check(never)).toEqual({
      kind: 'todo',
      found: maintenance,
      reason: mentioning('10.0.0.200'),
      memory: { bootMark: 'boot-1', disk: 'serial S1', macs: '52:54:00:00:00:01', version: 'v1.13.9' },
    });
  });

  it('waits until both members of a mirrored system disk have been probed', async () => {
    const mirrored = { disk: { serial: 'S1', mirror: { serial: 'S2' } }, approved: 'RAID of serial S1 + serial S2' };
    const disks = [disk('sda', 'S1'), { ...disk('sdb', 'S2'), isUnprobed: true }];
    expect(await step({ ...maintenance, disks }, mirrored).check(never)).toMatchObject({
      kind: 'blocked',
      reason: mentioning('/dev/sdb'),
    });
    expect(await step(maintenance, mirrored).check(never)).toMatchObject({ kind: 'todo' });
  });

  it('refuses a machine that a preflight check blocked, but is done if it is already installed', async () => {
    const refused = machineChecksFailed({ name: 'cp-1', failed: ['cpu: It has 0 cores.'] });
    await expect(step(maintenance, { refused }).check(never)).rejects.toMatchObject({
      code: 'installer/machine-unfit',
    });
    expect(await step(configured, { refused }).check(never)).toEqual({ kind: 'done' });
  });

  it("sends the config to the machine's current address", async () => {
    const { check, apply, configuredAs, becomes } = step(maintenance);
    await check(never);
    becomes({ address: '10.0.0.201' });
    await apply();
    expect(configuredAs).toEqual(['10.0.0.201']);
  });

  it.each<[string, Partial<TalosObservation>]>([
    ['has rebooted', { bootMark: 'boot-9' }],
    ['presents another certificate', { fingerprint: 'other' }],
    ['has left the maintenance stage', { stage: 'installing' }],
    ['has been configured', { mode: 'configured' }],
  ])('sends nothing to a machine that %s since it was inspected', async (_what, change) => {
    const { check, apply, configuredAs, becomes } = step(maintenance);
    await check(never);
    becomes(change);
    await expect(apply()).rejects.toMatchObject({ code: 'installer/machine-changed' });
    expect(configuredAs).toEqual([]);
  });

  it('refuses a machine with an old Talos install, but waits while its own install is being written', async () => {
    const leftover = { ...maintenance, systemDisk: 'sdb' };
    await expect(step(leftover).check(never)).rejects.toMatchObject({
      code: 'installer/leftover-install',
      exitCode: 3,
      message: expect.stringContaining('/dev/sdb') as string,
    });
    expect(await step(leftover).check(started)).toMatchObject({ kind: 'blocked' });
  });

  it.each<[string, Partial<TalosObservation>]>([
    ['is still booting', { stage: 'booting' }],
    ['reports no boot ID', { bootMark: '' }],
    ['does not report the disk yet', { disks: [] }],
  ])('waits for a machine that %s', async (_what, change) => {
    expect(await step({ ...maintenance, ...change }).check(never)).toMatchObject({ kind: 'blocked' });
  });

  it('restarts the observation period after the machine was unreachable', async () => {
    const clock = new VirtualClock();
    const { check, becomes } = step(maintenance, { clock });
    await check(started);
    await clock.sleep(seconds(10));
    becomes({ mode: 'configured', stage: 'installing' });
    await check(started);
    becomes({});
    await check(started);
    await clock.sleep(seconds(10));
    expect(await check(started)).toMatchObject({ kind: 'blocked' });
  });

  it.each([
    ['the approval was for another disk', maintenance, 'serial S2'],
    ['two disks have the same serial', { ...maintenance, disks: [disk('sda', 'S1'), disk('sdb', 'S1')] }, 'serial S1'],
  ])('refuses to write when %s', async (_what, observation, approved) => {
    await expect(step(observation, { approved }).check(never)).rejects.toMatchObject({
      code: 'installer/disk-changed',
    });
  });

  it('waits while Talos installs, both in maintenance mode and once configured', async () => {
    expect(await step({ ...maintenance, stage: 'installing' }).check(started)).toMatchObject({ kind: 'blocked' });
    expect(await step({ ...configured, stage: 'installing' }).check(started)).toMatchObject({ kind: 'blocked' });
  });

  it('reports the current install task, its start time and its last error', async () => {
    const log = [
      'user: warning: [2026-12-17T06:49:03.728Z]: [talos] pulling image r/installer:v1: starting...',
      'user: warning: [2026-12-17T06:50:02.255Z]: [talos] retrying error: failed to pull image "r/installer:v1": not found',
    ];
    expect(await step({ ...configured, stage: 'installing' }, { log }).check(started)).toEqual({
      kind: 'blocked',
      reason: mentioning('v1.13.9', 'r/installer:v1', '06:49:03Z', 'not found'),
    });
  });

  it('distinguishes the reboot after an install from an unreachable machine', async () => {
    const through = step(configured, { log: ['[talos] task install (1/1): install successful'] });
    through.fallsSilent();
    const rebooting = await through.check(started);
    const unheard = step(configured);
    unheard.fallsSilent();
    const unknown = await unheard.check(started);
    const unreachable = { kind: 'blocked', reason: mentioning('10.0.0.11:50000') };
    expect([rebooting, unknown]).toMatchObject([unreachable, unreachable]);
    expect(rebooting).not.toEqual(unknown);
    await expect(unheard.check(never)).rejects.toMatchObject({ code: 'talos/unreachable' });
  });

  it('is not done until the machine has rebooted from its disk', async () => {
    expect(await step({ ...configured, bootMark: 'boot-1' }).check(started)).toMatchObject({ kind: 'blocked' });
    expect(await step({ ...configured, stage: 'rebooting' }).check(started)).toMatchObject({ kind: 'blocked' });
    expect(await step({ ...configured, systemDisk: 'none' }).check(started)).toMatchObject({ kind: 'blocked' });
    expect(await step(configured).check(started)).toEqual({ kind: 'done' });
  });

  it('treats a return to maintenance mode after a reboot as a failed install', async () => {
    await expect(step({ ...maintenance, bootMark: 'boot-7' }).check(started)).rejects.toMatchObject({
      code: 'installer/install-failed',
      remedy: expect.stringContaining('--retry install/cp-1') as string,
    });
  });

  it('suggests a wipe when the failed install has left a META partition', async () => {
    const left = { ...maintenance, bootMark: 'boot-7', systemDisk: 'sda', holdsMeta: true as const };
    await expect(step(left).check(started)).rejects.toMatchObject({
      code: 'installer/install-failed',
      remedy: mentioning('/dev/sda', 'rackwright wipe cp-1 RACKFILE'),
    });
  });

  it('sends nothing to a machine that still considers itself installed after a wipe, and reports why', async () => {
    const reason = mentioning(powerCycleRequired('cp-1'));
    expect(await step({ ...maintenance, holdsMeta: true }).check(never)).toEqual({ kind: 'blocked', reason });
    const { systemDisk: _, ...booting } = { ...configured, bootMark: 'boot-1' };
    expect(await step(booting).check(started)).toEqual({ kind: 'blocked', reason });
  });

  it('reports only that the config was applied right after sending it', async () => {
    const { check, apply } = step(maintenance);
    await check(never);
    await apply();
    expect(await check(started)).toEqual({
      kind: 'blocked',
      reason: expect.not.stringMatching(/cp-1|10\.0\.0/) as string,
    });
  });

  it('concludes that an earlier attempt had no effect only after observing the same boot for a while', async () => {
    const clock = new VirtualClock();
    const { check } = step(maintenance, { clock });
    expect(await check(started)).toMatchObject({ kind: 'blocked' });
    await clock.sleep(seconds(14));
    expect(await check(started)).toMatchObject({ kind: 'blocked' });
    await clock.sleep(seconds(1));
    expect(await check(started)).toMatchObject({ kind: 'todo', untouched: true });
  });

  it.each<[string, TalosObservation['image'], string | undefined]>([
    ['refuses another schematic', { schematic: 'other', extensions: [] }, mentioning('cp-1', 'other')],
    ['refuses an image without a schematic', { extensions: [] }, mentioning('cp-1', 'wanted')],
    ['accepts the requested schematic', { schematic: 'wanted', extensions: ['drbd'] }, undefined],
    ['accepts a machine that reports no schematic', undefined, undefined],
  ])('%s after the install', async (_what, image, words) => {
    const observation = { ...configured, ...(image === undefined ? {} : { image }) };
    const checked = step(observation, { schematic: 'wanted' }).check(started);
    if (words === undefined) {
      expect(await checked).toEqual({ kind: 'done' });
      return;
    }
    await expect(checked).rejects.toMatchObject({
      code: 'installer/wrong-schematic',
      exitCode: 7,
      message: words,
    });
  });

  it('refuses a machine that runs from another disk or runs another version', async () => {
    await expect(step({ ...configured, systemDisk: 'sdb' }).check(started)).rejects.toMatchObject({
      code: 'installer/wrong-system-disk',
      message: expect.stringContaining('serial S2') as string,
    });
    await expect(step({ ...configured, version: 'v1.12.1' }).check(started)).rejects.toMatchObject({
      code: 'installer/wrong-version',
      exitCode: 7,
    });
  });
});
