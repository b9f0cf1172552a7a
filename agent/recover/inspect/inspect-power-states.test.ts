import { expect, it } from 'vitest';
import type { MachinePower } from '../../../pxe/index.ts';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { machines, off } from '../../status/testing/healthy-cluster.ts';
import { bootTimeout, bringBackStepId, inspectPowerStates } from './inspect-power-states.ts';

async function look(rack: InMemoryRack, state: string) {
  rack.power = { status: async () => state } as unknown as MachinePower;
  let seen = {};
  await rack.run(async (open) => {
    seen = Object.fromEntries(await inspectPowerStates(open, machines(off, off, off)));
    return undefined;
  }, 'cp-1');
  return seen;
}

it('does not offer to power on a removed machine or a replacement', async () => {
  const rack = await InMemoryRack.start();
  await rack.journal.append({ type: 'machine.removed', machine: 'cp-2', macs: [rack.machine('cp-2').mac] });
  rack.assignSpare('cp-3');
  expect(await look(rack, 'off')).toEqual({ 'cp-1': 'off' });
});

it('allows a machine that it powered on a limited time to boot', async () => {
  const rack = await InMemoryRack.start();
  await rack.journal.append({ type: 'step.started', step: bringBackStepId('cp-2') });
  expect(await look(rack, 'on')).toEqual({ 'cp-1': 'on', 'cp-2': 'starting', 'cp-3': 'on' });
  await rack.clock.sleep(bootTimeout);
  expect(await look(rack, 'on')).toMatchObject({ 'cp-2': 'on' });
});
