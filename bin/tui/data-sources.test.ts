import { expect, it } from 'vitest';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import { readPart } from './data-sources.ts';
import { runTui } from './run-tui.ts';

const first = { isRackBusy: false, isFirst: true };

it('shows a corrupt journal first, so that it does not look intact and short', async () => {
  const world = new CliWorld();
  await world.files.writeAtomically('/state/journal.jsonl', 'no entry\n', 0o600);
  expect(await readPart({ part: 'journal', chosen: { stateDirectory: '/state' }, ...first }, world)).toMatchObject({
    value: { rows: [{ id: 'broken', isProblem: true }] },
  });
});

it('explains that a rack cannot be queried without its rack file', async () => {
  for (const part of ['checks', 'storage', 'platform'] as const)
    expect((await readPart({ part, chosen: { rack: 'rack-7' }, ...first }, new CliWorld())).problem).toEqual(
      expect.any(String),
    );
});

it('reports an invalid rack file as the commands do', async () => {
  const world = new CliWorld();
  await world.files.writeAtomically('/work/rack.yaml', 'kind: [', 0o600);
  expect(await runTui({ readonly: false }, world)).toBe(4);
  expect(world.said.err).toContain('rack.yaml');
});
