import { describe, expect, it } from 'vitest';
import type { NodeDisks } from '../../../cluster/index.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import type { Disk, TalosObservation } from '../../../core/machines/machine.ts';
import { barePool } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { evaluatePool, type PoolObservation } from './evaluate-pool.ts';

const disk = (name: string, more: Partial<Disk> = {}): Disk => ({
  ...{ name, path: `/dev/${name}`, serial: `S-${name}`, sizeBytes: 2_000n, transport: 'nvme' },
  ...{ rotational: false, readOnly: false, signatures: [] },
  ...more,
});
const free = (name: string) => ({ path: `/dev/${name}`, sizeBytes: 2_000 });
const node = { name: 'n1', connection: 'ONLINE', flags: [] };
const pool = { name: 'data', node: 'n1', kind: 'LVM_THIN', freeBytes: 9, totalBytes: 9, problems: [] };

/** A machine with system disk `a` and data disks `b` and `c`. */
const evaluate = (
  disks: readonly Disk[] = [disk('a'), disk('b'), disk('c')],
  linstor: Partial<NodeDisks> = {},
  {
    storage = [{ serial: 'S-b' }, { serial: 'S-c' }],
    nodeAddresses = ['10.0.0.1'],
    ...talos
  }: Partial<TalosObservation & Pick<MachineSpec, 'storage'> & Pick<PoolObservation, 'nodeAddresses'>> = {},
) =>
  evaluatePool(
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

describe('evaluatePool', () => {
  it('selects every matching disk and identifies it by serial or WWID', () => {
    expect(evaluate()).toMatchObject({ kind: 'free', disks: [{ id: 'serial S-b' }, { id: 'serial S-c' }] });
    const both = { storage: [{ transport: 'sas' }] };
    const disks = [disk('a'), disk('b', { transport: 'sas' }), disk('c', { transport: 'sas' })];
    expect(evaluate(disks, {}, both)).toMatchObject({
      kind: 'free',
      disks: [{ id: 'serial S-b' }, { id: 'serial S-c' }],
    });
  });

  it.each<[string, Partial<Disk>, RegExp]>([
    ['a file system', { signatures: ['xfs'] }, mentions('/dev/c', 'S-c', 'xfs')],
    ['an unknown partition', { signatures: ['unknown on c1'] }, mentions('/dev/c', 'unknown on c1')],
    ['a device on top of it', { signatures: ['used by dm-3'] }, mentions('/dev/c', 'used by dm-3')],
    ['the serial of another disk', { serial: 'S-b' }, /^(?!.*\/dev\/).*S-c/],
    ['a USB connection', { transport: 'usb' }, mentions('/dev/c', 'usb')],
    ['a connection to another machine', { wwid: 'naa.5' }, mentions('/dev/c')],
    ['write protection', { readOnly: true }, mentions('/dev/c', 'read-only')],
    ['a different size in LINSTOR', { sizeBytes: 1_999n }, mentions('/dev/c', 'LINSTOR', 2000)],
  ])('refuses the whole pool when one disk has %s', (_what, more, reason) => {
    const { kind, reasons } = evaluate([disk('a'), disk('b'), disk('c', more)]) as { kind: string; reasons: string[] };
    expect(kind).toBe('refused');
    expect(reasons[0]).toMatch(reason);
  });

  it('accepts an ATA disk, whose serial Talos prefixes with the model', () => {
    expect(evaluate(undefined, { free: [free('b'), { ...free('c'), serial: 'c' }] })).toEqual(
      refuses(mentions('/dev/c', 'LINSTOR', 2000, 'c')),
    );
    const disks = [disk('a'), disk('b'), { ...disk('c'), serial: 'MODEL_S-c' }];
    const linstor = { free: [free('b'), { ...free('c'), serial: 'S-c' }] };
    expect(evaluate(disks, linstor, { storage: [{ serial: 'S-b' }, { serial: 'MODEL_S-c' }] })).toMatchObject({
      kind: 'free',
    });
  });

  it('refuses a disk that LINSTOR does not list as free or lists with another serial', () => {
    expect(evaluate(undefined, { free: [free('b')] })).toEqual(refuses(mentions('/dev/c', 'LINSTOR', '1 GB')));
    const other = { ...free('c'), serial: 'S-d' };
    expect(evaluate(undefined, { free: [free('b'), other] })).toEqual(refuses(mentions('/dev/c', 'LINSTOR', 'S-d')));
  });

  it('never uses the system disk, even if it matches the selector and looks empty', () => {
    const linstor = { free: [free('a'), free('b'), free('c')] };
    expect(evaluate(undefined, linstor, { storage: [{ transport: 'nvme' }] })).toEqual(
      refuses(mentions('/dev/a', 'Talos')),
    );
  });

  it('leaves an existing pool unchanged and waits for an unhealthy one', () => {
    expect(evaluate(undefined, { pools: [pool] })).toEqual({ kind: 'made' });
    expect(evaluate(undefined, { pools: [{ ...pool, name: 'ssd' }] })).toEqual({ kind: 'other', pools: ['ssd'] });
    expect(evaluate(undefined, { pools: [{ ...pool, node: 'n2' }] }).kind).toBe('free');
    expect(evaluate(undefined, { pools: [{ ...pool, problems: ['no such VG'] }] }).kind).toBe('unclear');
    expect(evaluate(undefined, { pools: [{ ...pool, totalBytes: 0 }] }).kind).toBe('unclear');
  });

  it.each([
    ['the node is not registered in LINSTOR', evaluate(undefined, { nodes: [] })],
    ['its satellite is offline', evaluate(undefined, { nodes: [{ ...node, connection: 'OFFLINE' }] })],
    ['it is being evacuated', evaluate(undefined, { nodes: [{ ...node, flags: ['EVACUATE'] }] })],
    ['a disk has not been probed', evaluate([disk('a'), disk('b', { isUnprobed: true }), disk('c')])],
    ['the Node of that name is another machine', evaluate(undefined, {}, { nodeAddresses: ['10.0.0.2'] })],
    ['it has no Kubernetes Node', evaluate(undefined, {}, { nodeAddresses: [] })],
    ['it is in maintenance mode', evaluate(undefined, {}, { mode: 'maintenance' })],
  ])('returns unclear while %s', (_what, verdict) => {
    expect(verdict.kind).toBe('unclear');
  });
});
