import { expect, it } from 'vitest';
import { minutes } from '../../../core/values/millis.ts';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { classifyControlPlanes } from './classify-control-planes.ts';

it('counts a machine as dead despite its waiting replacement, until it is removed', async () => {
  const rack = await InMemoryRack.start();
  for (const name of ['cp-2', 'cp-3']) {
    rack.machines.off(rack.machine(name));
    rack.assignSpare(name);
  }
  const sorted: string[][] = [];
  await rack.run(async (open) => {
    await open.memory.recordRemoval('cp-3', open.memory.installOf('cp-3').macs);
    const { living, blank, dead } = await classifyControlPlanes(open, minutes(1));
    sorted.push(...[living, blank, dead].map((those) => those.map(({ name }) => name)));
    return undefined;
  }, 'cp-1');
  expect(sorted).toEqual([['cp-1'], ['cp-2', 'cp-3'], ['cp-2']]);
});
