import { expect, it } from 'vitest';
import type { MachinePower } from '../../../pxe/index.ts';
import { powerRefused, powerUnsupported } from '../../../pxe/power/power-faults.ts';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { machines, off } from '../../status/testing/healthy-cluster.ts';
import { bootTimeout, bringBackStepId, inspectPowerStates } from './inspect-power-states.ts';

async function inspect(rack: InMemoryRack, state: string | Error) {
  rack.power = {
    status: async () => (state instanceof Error ? Promise.reject(state) : state),
  } as unknown as MachinePower;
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
  expect(await inspect(rack, 'off')).toEqual({ 'cp-1': 'off' });
});

it('tells a power control that does not respond from one that cannot report a state', async () => {
  const rack = await InMemoryRack.start();
  const about = { by: 'the BMC', what: 'report the power state' };
  expect(await inspect(rack, powerRefused({ ...about, why: 'timed out' }))).toMatchObject({ 'cp-2': 'unknown' });
  expect(await inspect(rack, powerUnsupported(about))).toEqual({});
});

it('allows a machine that it powered on a limited time to boot', async () => {
  const rack = await InMemoryRack.start();
  await rack.journal.append({ type: 'step.started', step: bringBackStepId('cp-2') });
  expect(await inspect(rack, 'on')).toEqual({ 'cp-1': 'on', 'cp-2': 'starting', 'cp-3': 'on' });
  await rack.clock.sleep(bootTimeout);
  expect(await inspect(rack, 'on')).toMatchObject({ 'cp-2': 'on' });
});
