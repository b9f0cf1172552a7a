import { expect, it } from 'vitest';
import { nodePrograms } from '../../simulator/node/node-programs.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { emptyDisk } from '../../test/fakes/storage-rack.ts';
import type { NodeHost } from '../node-host.ts';
import { updateZpool } from './update-zpool.ts';

/**
 * A pool whose state never changes. `halves` are the rows under its only mirror, with ids 1, 2, …. Of the disks a to f,
 * e is larger and f is not empty.
 */
async function arrange(halves: readonly string[], wanted: string, halvesLater = halves) {
  const disks = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => emptyDisk(name, name === 'e' ? 10n ** 13n : undefined));
  for (const at of [0, 5]) disks[at]?.joinZpool('local_z', true);
  const node = nodePrograms(disks);
  const ran: string[] = [];
  const run: NodeHost['run'] = async (program, args, within) => {
    const words = args.slice(5);
    if (program !== 'nsenter' || words[0] === 'list') return node.run(program, args, within);
    if (words[0] === 'add' || words[0] === 'replace') ran.push(words.join(' '));
    const rows = words.includes('-g') ? halvesLater.map((row, at) => row.replace(/\S+/, String(at + 1))) : halves;
    const tree = ['NAME', 'local_z', '  mirror-0', ...rows.map((row) => `    ${row}`), 'cache', '  x'];
    return { exitCode: 0, errors: '', output: ` state: DEGRADED\n${tree.map((row) => `\t${row} ONLINE\n`).join('')}` };
  };
  const pool = { kind: 'zfs', group: 'local_z', volume: 'none', mirror: true } as const;
  const names = wanted.split(' ').map((serial) => ({ serial }));
  return { ran, ...(await updateZpool({ ...node, run }, pool, names)) };
}

const inProgress = ['a', 'replacing-1', '  b', '  c'];

it.each([
  ['adds a pair', ['a', 'b'], 'a b c d', 'add local_z mirror /dev/c /dev/d'],
  ['replaces a disk that is no longer selected', ['a', 'b'], 'a c', 'replace local_z 2 /dev/c'],
  [
    'replaces a failed disk with one that has the same device name',
    ['a', 'b FAULTED'],
    'a b',
    'replace local_z 2 /dev/b',
  ],
])('%s', async (_what, halves, wanted, command) => {
  expect(await arrange(halves, wanted)).toMatchObject({ ran: [command], obstacles: [] });
});

it('neither repeats nor completes a replacement that is still resilvering', async () => {
  expect(await arrange(inProgress, 'a c')).toMatchObject({ ran: [], obstacles: [], given: [{ serial: 'b' }] });
  expect(await arrange(inProgress.with(2, '  b UNAVAIL'), 'a c')).toMatchObject({ ran: [], degraded: ['3'] });
});

it.each<[string, RegExp, ...Parameters<typeof arrange>]>([
  ['a new disk is not empty', mentions('/dev/f'), ['a', 'b'], 'a f'],
  ['a removed disk has no replacement', mentions('local_z', 1, 0), ['a', 'b'], 'a'],
  ['a single disk is added', mentions('local_z'), ['a', 'b'], 'a b c'],
  ['the added disks differ in size', mentions('local_z'), ['a', 'b'], 'a b c e'],
  ['disks are added while one needs replacing', mentions('local_z'), ['a', 'b REMOVED'], 'a b c d'],
  ['the kernel does not list a member', mentions('zpool scrub'), ['a', 'gone'], 'a c'],
  ['a spare is active', mentions('zpool detach'), ['a', 'spare-1', '  b FAULTED', '  c'], 'a c d'],
  ['another replacement is in progress', mentions('zpool detach'), inProgress, 'a b'],
  ['the pool does not report its disks', mentions('local_z'), ['a', 'b'], 'a d', inProgress],
])('changes nothing when %s', async (_what, why, ...given) => {
  const { ran, obstacles } = await arrange(...given);
  expect([ran, obstacles.join()]).toEqual([[], expect.stringMatching(why)]);
});
