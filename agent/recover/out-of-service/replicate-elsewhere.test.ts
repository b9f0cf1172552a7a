import { describe, expect, it } from 'vitest';
import type { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { withDeadWorker } from '../../../test/fakes/cluster/with-dead-worker.ts';
import { replicateElsewhere } from './replicate-elsewhere.ts';

const holders = ({ kubernetes }: InMemoryRack) => kubernetes.linstor.volumes.copies.get('orders');

describe('a volume with a replica on an out-of-service worker', () => {
  it('gets a new replica elsewhere, which the next run waits for after an interruption', async () => {
    const rack = await withDeadWorker({ workers: 5 });
    expect(await rack.run(replicateElsewhere, 'node-1', (_step, leave) => leave())).toBe('interrupted');
    expect([await rack.run(replicateElsewhere, 'node-1'), await rack.run(replicateElsewhere, 'node-1')]).toEqual([
      'done',
      'shown',
    ]);
    expect(holders(rack)).toEqual(['node-1', 'node-2', 'node-3', 'node-4']);
  });

  it.each([
    ['no other machine has a pool', 3],
    ['the remaining replica has no quorum and may be outdated', 2],
    ['it has no other replica', 1],
  ])('gets no replica and is not reported as repaired when %s', async (_when, copies) => {
    const rack = await withDeadWorker({ copies, workers: 3 });
    expect([await rack.run(replicateElsewhere, 'node-1'), holders(rack)?.length]).toEqual([
      'agent/storage-not-mended',
      copies,
    ]);
  });
});
