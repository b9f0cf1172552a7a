import { expect, it } from 'vitest';
import { runProposal } from '../../../rack/run/operate.ts';
import type { InMemoryCommand } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { withDeadWorker } from '../../../test/fakes/cluster/with-dead-worker.ts';
import { proposeRemoveDead } from './run-remove-dead.ts';

it('reports a missing --confirm before it watches the machine for a minute', async () => {
  const rack = await withDeadWorker();
  const unconfirmed: InMemoryCommand = async (open, entry, { approval }) =>
    runProposal(open, await proposeRemoveDead(open, entry, { approval: { ...approval, confirm: [] } }));
  expect(await rack.run(unconfirmed, 'node-1')).toBe('installer/not-approved');
  expect(rack.events.filter(({ type }) => type.startsWith('step.'))).toEqual([]);
});
