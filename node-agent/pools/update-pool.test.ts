import { describe, expect, it } from 'vitest';
import { SimDisk } from '../../simulator/disk/sim-disk.ts';
import { nodePrograms } from '../../simulator/node/node-programs.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import type { NodeHost } from '../node-host.ts';
import { comparePool } from './compare-pool.ts';
import { updatePool } from './update-pool.ts';

const pool = { kind: 'lvm-thin', group: 'linstor_data', volume: 'data' } as const;
const named = (...serials: readonly string[]) => serials.map((serial) => ({ serial }));

/** A node with 1 TB disks and the pool on `A`. `commands` records what ran in the LINSTOR satellite's namespace. */
function node(change: Partial<NodeHost> = {}) {
  const disks = ['A', 'B', 'C'].map((serial, at) => {
    const place = { name: `nvme${at}n1`, path: `/dev/nvme${at}n1`, serial };
    return new SimDisk({
      ...place,
      ...{ model: '', sizeBytes: 10n ** 12n, transport: 'nvme', rotational: false, signatures: [] },
    });
  });
  disks[0]?.joinGroup('linstor_data');
  const commands: string[] = [];
  const programs = nodePrograms(disks);
  const world: NodeHost = {
    ...programs,
    async run(program, args, within) {
      if (program === 'nsenter') commands.push(args.slice(4).join(' '));
      return programs.run(program, args, within);
    },
    ...change,
  };
  return { world, disks, commands };
}

describe('updatePool', () => {
  it('moves data to the replacement disk before removing the old one', async () => {
    const { world, commands } = node();
    expect(await comparePool(world, pool, named('B'))).toMatchObject({
      taken: [{ serial: 'B' }],
      given: [{ serial: 'A' }],
    });
    expect(commands).toEqual([]);
    expect(await updatePool(world, pool, named('B'))).toEqual({ taken: [], given: [], obstacles: [] });
    expect(commands).toEqual([
      'vgextend linstor_data /dev/nvme1n1',
      'pvmove /dev/nvme0n1',
      'vgreduce linstor_data /dev/nvme0n1',
      'pvremove /dev/nvme0n1',
      'lvextend --extents +100%FREE linstor_data/data',
    ]);
  });

  it.each<[string, readonly string[], RegExp]>([
    ['removes no disk without a replacement', [], /^[^/]+$/],
    ['does not add a non-empty disk', ['A', 'C'], mentions('/dev/nvme2n1')],
    ['does not add a disk that is not found', ['A', 'D'], mentions('D')],
  ])('%s', async (_what, serials, reason) => {
    const { world, disks, commands } = node();
    const last = disks.at(-1);
    if (last !== undefined) last.signatures = [{ partition: 0, name: 'ext4' }];
    expect((await updatePool(world, pool, named(...serials))).obstacles.join()).toMatch(reason);
    expect(commands).toEqual([]);
  });

  it('changes nothing if it cannot share LVM locks with LINSTOR', async () => {
    const { world, commands } = node({ findProcess: async () => undefined });
    expect((await updatePool(world, pool, named('A', 'B'))).obstacles).toEqual([mentioning('LINSTOR')]);
    expect(commands).toEqual([]);
  });

  it('stops at the first failed command, reports the remaining work and resumes it', async () => {
    const { world, commands } = node();
    const run: NodeHost['run'] = async (program, args, within) =>
      args.includes('pvmove') ? { exitCode: 5, output: '', errors: 'Read error' } : world.run(program, args, within);
    const { given, obstacles } = await updatePool({ ...world, run }, pool, named('B'));
    expect([given, obstacles]).toMatchObject([
      [{ serial: 'A' }],
      [expect.stringContaining('pvmove /dev/nvme0n1: Read error')],
    ]);
    expect(commands).toEqual(['vgextend linstor_data /dev/nvme1n1']);
    expect((await updatePool(world, pool, named('B'))).obstacles).toEqual([]);
    expect(commands[1]).toBe('pvmove /dev/nvme0n1');
  });
});
