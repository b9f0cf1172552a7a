import { describe, expect, it, vi } from 'vitest';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { type InMemoryCommand, InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { vacateSlot } from '../replace/replace-machine.ts';
import { findReturned, type ReturnedMachine } from './find-returned.ts';
import { shutDownReturned } from './shut-down-returned.ts';

const shutDown: InMemoryCommand = async (rack, entry) =>
  outcomeOf(await rack.execute((await findReturned(rack, [])).map((one) => shutDownReturned(rack, one, entry))));

async function afterReturn() {
  const rack = await InMemoryRack.start();
  const old = rack.machine('cp-2');
  rack.machines.off(old);
  rack.assignSpare('cp-2');
  await rack.run(vacateSlot, 'cp-2');
  await rack.install('cp-2');
  const toSuccessor = rack.machines.client('10.0.0.12');
  rack.machines.boot(old);
  return { rack, old, toSuccessor };
}

describe('a removed machine that is running again', () => {
  it('is shut down, although the first connection reaches its replacement', async () => {
    const { rack, old, toSuccessor } = await afterReturn();
    vi.spyOn(rack.machines, 'client').mockReturnValueOnce(toSuccessor);
    expect([await rack.run(shutDown, 'cp-2'), old.isOn, rack.machine('cp-2').isOn]).toEqual(['done', false, true]);
  });

  it('is not considered off just because its replacement took the address before the request', async () => {
    const { rack, toSuccessor } = await afterReturn();
    vi.spyOn(rack.machines, 'client').mockImplementationOnce(() => {
      rack.machines.all.reverse();
      return toSuccessor;
    });
    expect(await rack.run(shutDown, 'cp-2')).toContain('timeout');
  });

  it('is detected behind its replacement by the system UUID that its kubelet reports', async () => {
    const { rack } = await afterReturn();
    const found: (readonly ReturnedMachine[])[] = [];
    await rack.run(async (open, { name, address }) => {
      const old = rack.machines.observe(address);
      rack.machines.all.reverse();
      for (const { uuid } of [old, rack.machines.observe(address)])
        found.push(await findReturned(open, [{ name, uuid, isCordoned: false }]));
      return undefined;
    }, 'cp-2');
    expect(found).toMatchObject([[{ name: 'cp-2', address: undefined }], []]);
  });

  it('is left running while it is still a voting member', async () => {
    const rack = await InMemoryRack.start();
    await rack.journal.append({ type: 'machine.removed', machine: 'cp-2', macs: [rack.machine('cp-2').mac] });
    expect([await rack.run(shutDown, 'cp-2'), rack.machine('cp-2').isOn]).toEqual(['done', true]);
  });
});
