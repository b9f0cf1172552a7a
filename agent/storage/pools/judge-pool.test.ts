import { describe, expect, it } from 'vitest';
import type { NodeDisks } from '../../../cluster/index.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import type { Disk, TalosObservation } from '../../../core/machines/machine.ts';
import { barePool } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { judgePool, type PoolLook } from './judge-pool.ts';

const disk = (name: string, more: Partial<Disk> = {}): Disk => ({
  ...{ name, path: `/dev/${name}`, serial: `S-${name}`, sizeBytes: 2_000n, transport: 'nvme' },
  ...{ rotational: false, readOnly: false, signatures: [] },
  ...more,
});
const free = (name: string) => ({ path: `/dev/${name}`, sizeBytes: 2_000 });
const node = { name: 'n1', connection: 'ONLINE', flags: [] };
const pool = { name: 'data', node: 'n1', kind: 'LVM_THIN', freeBytes: 9, totalBytes: 9, problems: [] };

/** A machine whose system is on `a`, with `b` and `c` for data. */
const judge = (
  disks: readonly Disk[] = [disk('a'), disk('b'), disk('c')],
  linstor: Partial<NodeDisks> = {},
  {
    storage = [{ serial: 'S-b' }, { serial: 'S-c' }],
    nodeAddresses = ['10.0.0.1'],
    ...talos
  }: Partial<TalosObservation & Pick<MachineSpec, 'storage'> & Pick<PoolLook, 'nodeAddresses'>> = {},
) =>
  judgePool(
    {
      entry: { name: 'n1', role: 'worker', address: '10.0.0.1', disk: { serial: 'S-a' }, storage },
      pool: barePool(storage),
      isLocal: false,
    },
    {
      talos: {
        ...{ ...inMaintenance, mode: 'configured', address: '', links: [], systemDisk: 'a', disks },
        ...{ addresses: [{ link: 'eth0', cidr: '10.0.0.1/24' }], ...talos },
      },
      nodeAddresses,
      elsewhere: new Set(['naa.5']),
      linstor: { nodes: [node], pools: [], free: [free('b'), free('c')], ...linstor },
    },
  );

const refuses = (reason: RegExp) => ({ kind: 'refused', reasons: [expect.stringMatching(reason) as string] });

describe('judgePool', () => {
  it('takes all disks that storage fits, each by its own serial or WWID', () => {
    expect(judge()).toMatchObject({ kind: 'free', disks: [{ id: 'serial S-b' }, { id: 'serial S-c' }] });
    const both = { storage: [{ transport: 'sas' }] };
    const disks = [disk('a'), disk('b', { transport: 'sas' }), disk('c', { transport: 'sas' })];
    expect(judge(disks, {}, both)).toMatchObject({ kind: 'free', disks: [{ id: 'serial S-b' }, { id: 'serial S-c' }] });
  });

  it.each<[string, Partial<Disk>, RegExp]>([
    ['a file system', { signatures: ['xfs'] }, /^\/dev\/c \(serial S-c\) holds xfs$/],
    ['a partition that nobody knows', { signatures: ['unknown on c1'] }, /holds unknown on c1/],
    ['a user', { signatures: ['used by dm-3'] }, /holds used by dm-3/],
    ['the serial of another disk', { serial: 'S-b' }, /no disk fits storage \(serial S-c\)/],
    ['a plug', { transport: 'usb' }, /attached by usb/],
    ['a cable to another machine', { wwid: 'naa.5' }, /is shown by another machine, too/],
    ['a write protection', { readOnly: true }, /can only be read/],
    ['another size than for LINSTOR', { sizeBytes: 1_999n }, /another disk for LINSTOR: 2000 bytes/],
  ])('makes no pool at all when one of the disks has %s', (_what, more, reason) => {
    const { kind, reasons } = judge([disk('a'), disk('b'), disk('c', more)]) as { kind: string; reasons: string[] };
    expect(kind).toBe('refused');
    expect(reasons[0]).toMatch(reason);
  });

  it('refuses what LINSTOR does not list as free, or knows by another serial', () => {
    expect(judge(undefined, { free: [free('b')] })).toEqual(refuses(/^\/dev\/c .* is not free for LINSTOR/));
    const other = { ...free('c'), serial: 'S-d' };
    expect(judge(undefined, { free: [free('b'), other] })).toEqual(refuses(/another disk .* serial S-d/));
  });

  it('never takes the disk that Talos runs from, also when storage fits it and it looks empty', () => {
    const linstor = { free: [free('a'), free('b'), free('c')] };
    expect(judge(undefined, linstor, { storage: [{ transport: 'nvme' }] })).toEqual(
      refuses(/^\/dev\/a .* is the disk that Talos runs from/),
    );
  });

  it('leaves a node with a pool as it is, and waits for one that is not well', () => {
    expect(judge(undefined, { pools: [pool] })).toEqual({ kind: 'made' });
    expect(judge(undefined, { pools: [{ ...pool, name: 'ssd' }] })).toEqual({ kind: 'other', pools: ['ssd'] });
    expect(judge(undefined, { pools: [{ ...pool, node: 'n2' }] }).kind).toBe('free');
    expect(judge(undefined, { pools: [{ ...pool, problems: ['no such VG'] }] }).kind).toBe('unclear');
    expect(judge(undefined, { pools: [{ ...pool, totalBytes: 0 }] }).kind).toBe('unclear');
  });

  it.each([
    ['LINSTOR does not know the node', judge(undefined, { nodes: [] })],
    ['its satellite is away', judge(undefined, { nodes: [{ ...node, connection: 'OFFLINE' }] })],
    ['it is being emptied', judge(undefined, { nodes: [{ ...node, flags: ['EVACUATE'] }] })],
    ['nobody has read a disk', judge([disk('a'), disk('b', { isUnprobed: true }), disk('c')])],
    ['the node of its name is another machine', judge(undefined, {}, { nodeAddresses: ['10.0.0.2'] })],
    ['Kubernetes does not know it', judge(undefined, {}, { nodeAddresses: [] })],
    ['it is in maintenance mode', judge(undefined, {}, { mode: 'maintenance' })],
  ])('decides nothing while %s', (_what, verdict) => {
    expect(verdict.kind).toBe('unclear');
  });
});
