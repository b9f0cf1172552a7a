import { expect, it } from 'vitest';
import { MortalRack } from '../../../test/fakes/mortal/mortal-rack.ts';
import { removedMeantBy } from './removed-meant-by.ts';

it("matches a removed machine, but not its replacement, by the entry's UUID", async () => {
  const rack = await MortalRack.start();
  const meant: (string | undefined)[] = [];
  await rack.run(async (open, { mac = '', ...entry }) => {
    const { uuid = '' } = rack.machines.observe(entry.address);
    await open.memory.keepRemoval(entry.name, [mac]);
    for (const one of [uuid, uuid.replace(/.$/, 'f')]) meant.push(removedMeantBy(open, { ...entry, uuid: one })?.name);
    return undefined;
  }, 'node-1');
  expect(meant).toEqual(['node-1', undefined]);
});
