import { describe, expect, it } from 'vitest';
import { isCordoned } from '../../../cluster/index.ts';
import type { InMemoryCommand } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { withDeadWorker } from '../../../test/fakes/cluster/with-dead-worker.ts';
import { leaveCluster } from './run-remove.ts';

/** A rack in which node-1 is running, holds a replica and has EPHEMERAL on a second disk with this serial. */
async function withEphemeralOn(serial: string) {
  const rack = await withDeadWorker();
  rack.machines.boot(rack.machine('node-1'));
  rack.machine('node-1').ephemeralOn = serial;
  return rack;
}

describe('the removal of a node with replicas', () => {
  it('names every disk that it will wipe before the first approval', async () => {
    const rack = await withEphemeralOn('NVME-1');
    const decline: InMemoryCommand = (open, entry, options) =>
      leaveCluster(open, entry, { ...options, approval: { ...options.approval, yes: false } });
    expect(await rack.run(decline, 'node-1')).toBe('installer/not-approved');
    const warnings = rack.events.flatMap((event) => (event.type === 'plan.doubted' ? [event.reason] : []));
    expect(warnings).toEqual([expect.stringMatching(/\/dev\/sda.*\/dev\/sdb.*NVME-1.*u-data/)]);
  });

  it('is refused before the cordon if the reset would be refused', async () => {
    const rack = await withEphemeralOn('');
    expect(await rack.run(leaveCluster, 'node-1')).toBe('installer/volume-disk-unknown');
    expect(rack.kubernetes.nodes().filter(isCordoned)).toEqual([]);
  });
});
