import { describe, expect, it } from 'vitest';
import { seconds } from '../../core/values/millis.ts';
import type { MachinePower, PowerState } from '../../pxe/index.ts';
import { powerRefused } from '../../pxe/power/power-faults.ts';
import { applyStep } from '../../test/fakes/apply-step.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { powerOffStep } from './power-off.ts';
import { powerOnStep } from './power-on.ts';

const past = { uncertain: false, confirmed: false };
const { signal } = new AbortController();

/** A fake BMC that reports these states in order, then repeats the last one. */
function switchOf(...states: PowerState[]) {
  const reported: string[] = [];
  const note = (what: string) => async () => void reported.push(what);
  const power: MachinePower = {
    by: 'its switch',
    status: async () => (states.length > 1 ? states.shift() : states[0]) ?? 'on',
    on: note('on'),
    off: async (how) => void reported.push(how),
    identify: note('identify'),
    bootFromNetworkOnce: note('network'),
  };
  return { power, told: reported };
}

describe('powerOffStep', () => {
  it('is done after two off readings five seconds apart, and restarts the count after an on reading', async () => {
    const clock = new VirtualClock();
    const { power } = switchOf('off', 'on', 'off', 'off', 'off');
    const step = powerOffStep({ name: 'cp-1', power, after: [], clock });
    const kinds: string[] = [];
    for (let at = 0; at < 5; at += 1) {
      kinds.push((await step.check(past, signal)).kind);
      await clock.sleep(seconds(3));
    }
    expect(kinds).toEqual(['blocked', 'todo', 'blocked', 'blocked', 'done']);
  });

  function shuttingDown(talos: 'reachable' | 'unreachable', driver: Partial<MachinePower> = {}) {
    const clock = new VirtualClock();
    const { power, told: reported } = switchOf('on');
    const shutDown = async () => {
      if (talos === 'unreachable') throw powerRefused({ by: 'Talos', what: 'respond', why: 'timed out' });
      reported.push('talos');
    };
    const graceful = { shutDown, emit: ({ type }: { type: string }) => void reported.push(type) };
    return {
      clock,
      told: reported,
      step: powerOffStep({ name: 'cp-1', power: { ...power, ...driver }, graceful, after: [], clock }),
    };
  }

  it('shuts down through Talos, and cuts the power with a warning only after five minutes', async () => {
    const { clock, told: reported, step } = shuttingDown('reachable');
    await applyStep(step);
    await clock.sleep(seconds(299));
    expect(await step.check(past, signal)).toMatchObject({ kind: 'blocked' });
    await clock.sleep(seconds(2));
    await applyStep(step);
    expect(reported).toEqual(['talos', 'plan.doubted', 'hard']);
  });

  it('asks the BMC for a graceful shutdown when Talos is unreachable', async () => {
    const { told: reported, step } = shuttingDown('unreachable');
    await applyStep(step);
    expect(reported).toEqual(['gently']);
  });

  it('does not let a PDU cut the power in place of a graceful shutdown', async () => {
    const { told: reported, step } = shuttingDown('unreachable', { isHardOffOnly: true });
    await applyStep(step);
    expect(reported).toEqual(['plan.doubted']);
    expect(await step.check(past, signal)).toMatchObject({ kind: 'blocked' });
  });
});

describe('powerOnStep', () => {
  const entry = { name: 'cp-1' };

  it('waits before powering on a machine that was just powered off', async () => {
    const clock = new VirtualClock();
    const step = powerOnStep({ entry, power: switchOf('off').power, after: [], clock, waitsBeforePowerOn: true });
    expect(await step.check(past, signal)).toMatchObject({ kind: 'blocked', reason: mentioning('10s') });
    await clock.sleep(seconds(11));
    expect(await step.check(past, signal)).toMatchObject({ kind: 'todo' });
  });

  it('powers on with a warning if the BMC rejects the boot override', async () => {
    const { power, told: reported } = switchOf('off');
    const bootFromNetworkOnce = () => Promise.reject(powerRefused({ by: 'it', what: 'do it', why: 'no' }));
    const stubborn = { ...power, bootFromNetworkOnce };
    const fromNetwork = { emit: (event: object) => void reported.push(JSON.stringify(event)) };
    await applyStep(powerOnStep({ entry, power: stubborn, after: [], clock: new VirtualClock(), fromNetwork }));
    expect(reported).toEqual([mentioning('plan.doubted', 'cp-1', 'no'), 'on']);
  });

  it('claims only that a packet was sent for Wake-on-LAN', async () => {
    const { power, told: reported } = switchOf('off');
    const step = powerOnStep({ entry, power: { ...power, isWakeOnly: true }, after: [], clock: new VirtualClock() });
    expect(step.title).toMatch(mentions('Wake-on-LAN', 'cp-1'));
    expect(await step.check(past, signal)).toMatchObject({ kind: 'todo' });
    await applyStep(step);
    expect([await step.check(past, signal), reported]).toEqual([{ kind: 'done' }, ['on']]);
  });
});
