import { expect, it } from 'vitest';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { removedMachineFor } from './removed-machine-for.ts';

it("matches a removed machine, but not its replacement, by the entry's UUID", async () => {
  const rack = await InMemoryRack.start();
  const meant: (string | undefined)[] = [];
  await rack.run(async (open, { mac = '', ...entry }) => {
    const { uuid = '' } = rack.machines.observe(entry.address);
    await open.memory.recordRemoval(entry.name, [mac]);
    for (const one of [uuid, uuid.replace(/.$/, 'f')])
      meant.push(removedMachineFor(open, { ...entry, uuid: one })?.name);
    return undefined;
  }, 'node-1');
  expect(meant).toEqual(['node-1', undefined]);
});
