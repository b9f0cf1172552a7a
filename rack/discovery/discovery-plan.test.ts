import { describe, expect, it } from 'vitest';
import { type Disk, type Machine, machineIdOf, type TalosObservation } from '../../core/machines/machine.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import type { ReadFailure } from '../machines/inventory/watch-rack.ts';
import { discoveryPlan, discoveryTimeout } from './discovery-plan.ts';

const mac = parseMac('52:54:00:00:00:01')!;
const spec = {
  boot: { through: 'auto' },
  network: { subnet: '10.0.0.0/16' },
  machines: [{ name: 'cp-1', role: 'controlplane', mac, address: '10.0.0.11', disk: { transport: 'nvme' } }],
} as unknown as RackSpec;
const disk = (name: string, more: Partial<Disk> = {}): Disk => ({
  name,
  path: `/dev/${name}`,
  serial: `S-${name}`,
  sizeBytes: 480_000_000_000n,
  transport: 'nvme',
  rotational: false,
  readOnly: false,
  signatures: [],
  ...more,
});
const talos = (mode: 'maintenance' | 'configured', ...disks: Disk[]): TalosObservation => ({
  address: '10.0.0.200',
  mode,
  stage: mode,
  isReady: true,
  unmetConditions: [],
  version: 'v1.13.9',
  bootMark: '1',
  links: [],
  addresses: [],
  disks,
});

const discover = (...seen: Partial<Machine>[]) => discoverWith({}, ...seen);

function discoverWith(
  {
    isInProgress = false,
    isRemoved = false,
    atOwnAddress,
  }: { isInProgress?: boolean; isRemoved?: boolean; atOwnAddress?: ReadFailure },
  ...seen: Partial<Machine>[]
) {
  const machines = seen.map(
    (facts, index): Machine => ({
      id: machineIdOf(mac),
      macs: [mac],
      ...facts,
      ...(index > 0 ? { id: `${mac}${index}` as Machine['id'] } : {}),
    }),
  );
  const [step] = discoveryPlan({
    file: 'rack.yaml',
    spec,
    timeout: discoveryTimeout,
    place: (path) => ({ file: 'rack.yaml', path: path.join('/'), line: 7 }),
    rack: () => ({ machines: new Map(machines.map((machine) => [machine.id, machine])) }),
    isInProgress: () => isInProgress,
    findRemoved: (macs) =>
      isRemoved && macs.includes(mac) ? { name: 'cp-1', macs, at: 'yesterday', isReplaced: false } : undefined,
    wasInspected: () => true,
    lastFailure: (address) => {
      if (address === '10.0.0.11') return atOwnAddress;
      return address === '10.0.0.200' ? { code: 'talos/refused', message: 'it is configured by others' } : undefined;
    },
  });
  return step!.check({ uncertain: false, confirmed: false }, new AbortController().signal);
}

const answered = { lastReading: { at: 1, observation: talos('maintenance') } };

describe('discoveryPlan', () => {
  it('reports that an unreachable removed machine must be released, even if it was never seen', async () => {
    const reason = mentioning('rackwright node release cp-1 RACKFILE');
    for (const seen of [[], [{ address: '10.0.0.9' }]])
      expect(await discoverWith({ isRemoved: true }, ...seen)).toEqual({ kind: 'blocked', reason });
    const there = { talos: talos('maintenance', disk('nvme0n1')) };
    expect(await discoverWith({ isRemoved: true }, there)).toEqual({ kind: 'done' });
  });

  it.each([
    ['connect ECONNREFUSED 10.0.0.11:50000', expect.stringMatching(/^(?!.*ECONNREFUSED).*10\.0\.0\.11/) as string],
    ['connect EHOSTUNREACH 10.0.0.11:50000', 'connect EHOSTUNREACH 10.0.0.11:50000'],
  ])('takes only a refused connection for a machine that is booting: %s', async (message, reason) => {
    const atOwnAddress = { code: 'talos/unreachable', message };
    expect(await discoverWith({ atOwnAddress }, { address: '10.0.0.11' })).toEqual({ kind: 'blocked', reason });
  });

  it.each([
    ['talos/unreachable', mentions('--address')],
    ['talos/refused', /^read failed$/],
  ])('picks the reason for an unseen machine by the fault code %s, not by its text', async (code, reason) => {
    expect(await discoverWith({ atOwnAddress: { code, message: 'read failed' } })).toEqual({
      kind: 'blocked',
      reason: expect.stringMatching(reason) as string,
    });
  });

  it.each<[string, Partial<Machine>[], RegExp]>([
    ['the machine has not been seen', [], mentions('--address')],
    ['its firmware requests a boot file', [{ boot: { firmware: 'uefi-http' } }], /^(?!.*(--address|\d))\w/],
    [
      'its firmware was offered a boot file',
      [{ boot: { firmware: 'uefi-http', offered: 'http://10.0.0.2/talos.efi' } }],
      mentions('http://10.0.0.2/talos.efi'),
    ],
    ['it has an address but does not respond yet', [{ address: '10.0.0.9' }], mentions('10.0.0.9')],
    ['reading its address failed', [{ address: '10.0.0.200' }], /configured by others/],
    ['two machines match the entry', [answered, answered], mentions('52:54:00:00:00:01', 'UUID', 'cp-1')],
  ])('waits and reports why when %s', async (_what, seen, reason) => {
    expect(await discover(...seen)).toMatchObject({ kind: 'blocked', reason: expect.stringMatching(reason) as string });
  });

  it('is done when the machine is installed, or in maintenance mode with one matching disk', async () => {
    expect(
      await discover({ talos: talos('maintenance', disk('nvme0n1'), disk('sda', { transport: 'sata' })) }),
    ).toEqual({ kind: 'done' });
    expect(await discover({ talos: talos('configured') })).toEqual({ kind: 'done' });
  });

  it('waits for a matching disk, since a controller may be slow to expose it', async () => {
    const verdict = await discover({ talos: talos('maintenance', disk('sda', { transport: 'sata' })) });
    expect(verdict).toMatchObject({
      kind: 'blocked',
      reason: mentioning('transport nvme', 'sata', '/dev/sda'),
    });
  });

  it('blocks a machine with an existing Talos install, unless its own install is in progress', async () => {
    const leftover = { talos: { ...talos('maintenance', disk('nvme0n1')), systemDisk: 'nvme0n1' } };
    const reason = mentioning('/dev/nvme0n1', 'rackwright wipe cp-1 RACKFILE');
    expect(await discover(leftover)).toMatchObject({ kind: 'blocked', reason });
    expect(await discoverWith({ isInProgress: true }, leftover)).toEqual({ kind: 'done' });
  });

  it.each<[string, Disk[], RegExp]>([
    ['two disks', [disk('nvme0n1'), disk('nvme1n1')], mentions(2, 'cp-1', 'S-nvme0n1', 'S-nvme1n1')],
    [
      'a disk without a unique id',
      [disk('nvme0n1', { serial: 'S' }), disk('sda', { serial: 'S', transport: 'sata' })],
      mentions('WWID'),
    ],
  ])('rejects a selector that matches %s, with its location', async (_what, disks, message) => {
    await expect(discover({ talos: talos('maintenance', ...disks) })).rejects.toMatchObject({
      code: 'installer/rack-file-invalid',
      exitCode: 4,
      message: expect.stringMatching(message) as string,
      places: [{ path: 'machines/0/disk', line: 7 }],
    });
  });
});
