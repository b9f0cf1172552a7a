import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { Journal, type JournalRecord } from '../../../core/journal/journal.ts';
import { rackMemory } from '../../../rack/index.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const journalPath = '/state/journal.jsonl';
const [old, current] = ['3c:ec:ef:00:00:01', '3c:ec:ef:00:00:02'];
let world: CliWorld;

const release = async (machine: string, ...args: string[]) => {
  Object.assign(world.said, { out: '', err: '' });
  const words = ['node', 'release', 'rack.yaml', machine, '--reason', 'mended', ...args, '--state', '/state'];
  return { exitCode: await runCli(words, world), ...world.said };
};
const remember = async (...records: JournalRecord[]) => {
  const journal = await Journal.open(journalPath, world);
  for (const record of records) await journal.append(record);
};
const heldOf = async () => {
  const memory = rackMemory(await Journal.open(journalPath, world));
  return memory.removedMachines().flatMap(({ macs }) => macs);
};

beforeEach(async () => {
  world = new CliWorld();
  await world.files.writeAtomically('/work/rack.yaml', readFileSync('examples/three-nodes/rack.yaml', 'utf8'), 0o644);
});

describe('node release', () => {
  it('releases a frozen machine but not a removed one of the same name, even when repeated', async () => {
    await remember(
      { type: 'machine.removed', machine: 'cp-2', macs: [old] },
      { type: 'step.started', step: 'install/cp-2', memory: { macs: current } },
      { type: 'step.confirmed', step: 'install/cp-2' },
      { type: 'machine.frozen', machine: 'cp-2', reason: 'it boots in circles' },
    );
    const first = await release('cp-2');
    expect(first).toMatchObject({ exitCode: 0, out: mentioning('cp-2') });
    expect(first.out).toMatch(mentions(old, 'rackwright node release cp-2'));
    expect(await release('cp-2')).toMatchObject({ exitCode: 0, out: expect.not.stringContaining(first.out) as string });
    expect(await heldOf()).toEqual([old]);
    expect((await release('cp-2', '--mac', '3C-EC-EF-00-00-01')).out).toMatch(mentions('cp-2', old));
    expect(await heldOf()).toEqual([]);
  });

  it('releases a removed machine by name after it has left the rack file', async () => {
    await remember({ type: 'machine.removed', machine: 'big-1', macs: [old] });
    expect((await release('big-1')).out).toMatch(mentions('big-1', old));
    expect(await heldOf()).toEqual([]);
  });

  it('changes nothing for a machine that is not held, and refuses an unknown one', async () => {
    expect(await release('cp-1')).toMatchObject({ exitCode: 0, out: mentioning('cp-1') });
    expect(await heldOf()).toEqual([]);
    expect(await release('nobody')).toMatchObject({ exitCode: 4 });
  });
});
