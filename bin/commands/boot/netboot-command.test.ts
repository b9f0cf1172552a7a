import { readFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { Journal } from '../../../core/journal/journal.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const journalPath = '/state/journal.jsonl';
let world: CliWorld;

const netboot = async (...args: string[]) => {
  Object.assign(world.said, { out: '', err: '' });
  const exitCode = await runCli(['netboot', 'once', 'rack.yaml', ...args, '--state', '/state'], world);
  return { exitCode, ...world.said };
};
const requestCount = async () =>
  ((await world.files.readText(journalPath)) ?? '').match(/"netboot\.asked"/g)?.length ?? 0;

beforeEach(async () => {
  world = new CliWorld();
  await world.files.writeAtomically('/work/rack.yaml', readFileSync('examples/three-nodes/rack.yaml', 'utf8'), 0o644);
});

it('records one network boot request for an installed machine', async () => {
  const journal = await Journal.open(journalPath, world);
  await journal.append({ type: 'step.confirmed', step: 'install/cp-1' });
  expect(await netboot('cp-1', '--dry-run')).toMatchObject({ exitCode: 2 });
  expect(await requestCount()).toBe(0);
  const [first, second] = [await netboot('cp-1'), await netboot('cp-1')];
  expect([first, second]).toMatchObject([
    { exitCode: 0, out: mentioning('cp-1') },
    { exitCode: 0, out: mentioning('cp-1') },
  ]);
  expect(second.out).not.toBe(first.out);
  expect(await requestCount()).toBe(1);
});

it('changes nothing for a machine that is not installed', async () => {
  expect(await netboot('cp-1')).toMatchObject({
    exitCode: 0,
    out: mentioning('cp-1'),
  });
  expect(await requestCount()).toBe(0);
});

it('refuses a machine that was removed while unreachable', async () => {
  const journal = await Journal.open(journalPath, world);
  await journal.append({ type: 'machine.removed', machine: 'cp-1', macs: ['3c:ec:ef:00:00:01'] });
  expect(await netboot('cp-1')).toMatchObject({
    exitCode: 3,
    err: mentioning('rackwright node release'),
  });
  expect(await requestCount()).toBe(0);
});

it('refuses an unknown machine', async () => {
  expect(await netboot('nobody')).toMatchObject({ exitCode: 4 });
});
