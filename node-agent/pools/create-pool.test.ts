import { expect, it } from 'vitest';
import { nodePrograms } from '../../simulator/node/node-programs.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { emptyDisk } from '../../test/fakes/storage-rack.ts';
import type { NodeHost } from '../node-host.ts';
import { createPool, surveyPool } from './create-pool.ts';

const pool = { kind: 'lvm-thin', group: 'local_data', volume: 'thin' } as const;

it.each([
  ['b', mentioning('/dev/b')],
  ['c', expect.stringMatching(/ c$/) as string],
])('refuses a pool of disks a and %s', async (serial, why) => {
  const disks = [emptyDisk('a'), emptyDisk('b')];
  disks[1]?.joinZpool('tank', false);
  expect(await createPool(nodePrograms(disks), pool, [{ serial: 'a' }, { serial }])).toEqual({
    state: 'absent',
    obstacles: [why],
  });
  expect(disks[0]?.signatures).toEqual([]);
});

it('does not mistake a partly created pool for a finished one', async () => {
  const world = nodePrograms([emptyDisk('a')]);
  const run: NodeHost['run'] = async (program, ...rest) =>
    program === 'lvcreate' ? { exitCode: 3, output: '', errors: 'no thin-pool target' } : world.run(program, ...rest);
  expect((await createPool({ ...world, run }, pool, [{ serial: 'a' }])).obstacles).toEqual([
    'lvcreate: no thin-pool target',
  ]);
  expect((await surveyPool(world, pool, [{ serial: 'a' }])).state).toBe('absent');
});
