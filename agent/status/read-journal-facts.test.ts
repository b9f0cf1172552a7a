import { expect, it } from 'vitest';
import { Journal } from '../../core/journal/journal.ts';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { readJournalFacts } from './read-journal-facts.ts';

const spec = { machines: [] };

it('suggests the command that resumes an unfinished step, without its approval flags', async () => {
  const world = new CliWorld();
  const journal = await Journal.open('/journal', world);
  const command = "rackwright reset cp-1 lab.yaml --yes --confirm cp-1 --retry 'reset/cp-1' --wait 9";
  await journal.append({ type: 'run.started', rack: 'lab', command });
  for (const step of ['drain/cp-1', 'reset/cp-1']) await journal.append({ type: 'step.started', step });
  await journal.append({ type: 'step.confirmed', step: 'drain/cp-1' });
  expect(await readJournalFacts('/journal', spec, world)).toMatchObject({
    unfinished: [{ id: 'reset/cp-1', command: 'rackwright reset cp-1 lab.yaml --wait 9' }],
  });
});

it('reports a corrupt journal instead of throwing', async () => {
  const world = new CliWorld();
  await world.files.writeAtomically('/journal', '{}\n', 0o600);
  expect(await readJournalFacts('/journal', spec, world)).toEqual({
    failure: 'refusal',
    silence: mentioning('/journal', 1),
  });
});
