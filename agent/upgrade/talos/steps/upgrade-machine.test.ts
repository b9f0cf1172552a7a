import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../../core/values/millis.ts';
import { machineUnreachable } from '../../../../rack/machines/machine-faults.ts';
import { mentions } from '../../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../../test/fakes/virtual-clock.ts';
import { upgradeMachine } from './upgrade-machine.ts';

const entry = { name: 'w-1', role: 'worker', address: '10.0.0.21', disk: {} } as MachineSpec;
const history = { uncertain: true, confirmed: false, memory: { bootMark: 'before' } };

/** The step for a machine in this observed state, and the failures that it recorded. */
function stepFor(see: () => Partial<TalosObservation>) {
  const retained: string[] = [];
  const clock = new VirtualClock();
  const step = upgradeMachine({
    ...{
      entry,
      clock,
      after: [],
      gates: [],
      lastGates: [],
      markStarted: async () => undefined,
      isMarked: async () => false,
      pullInstaller: async () => undefined,
      journal: { append: async () => undefined },
      hasGoneBack: () => false,
      target: { version: 'v1.13.9', image: 'installer:v1.13.9' },
    },
    find: async () => ({ mode: 'configured', stage: 'running', bootMark: 'before', ...see() }) as TalosObservation,
    talos: async () => ({ booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.8.efi' }) as never,
    recordFailure: async (_entry, why) => {
      retained.push(why);
      return undefined;
    },
  });
  return { clock, kept: retained, check: () => step.check(history, new AbortController().signal) };
}

describe('replaceSystem, after the upgrade has started', () => {
  it("does not retry after a fallback, and saves the machine's log", async () => {
    const { check, kept: retained } = stepFor(() => ({ version: 'v1.13.8', bootMark: 'after' }));
    await expect(check()).rejects.toMatchObject({ code: 'agent/fell-back', exitCode: 7 });
    expect(retained).toHaveLength(1);
  });

  it.each([
    [
      'is unreachable',
      () => {
        throw machineUnreachable({ name: 'w-1', silent: ['10.0.0.21'], reasons: [] });
      },
      mentions('10.0.0.21'),
    ],
    ['hangs during shutdown', () => ({ version: 'v1.13.8', stage: 'rebooting' }), /rebooting/],
  ])('fails for a machine that %s for longer than any firmware needs', async (_what, see, last) => {
    const { check, clock, kept: retained } = stepFor(see);
    await check().catch(() => undefined);
    await clock.sleep(minutes(24));
    expect(retained).toEqual([]);
    await check().catch(() => undefined);
    await clock.sleep(minutes(2));
    await expect(check()).rejects.toMatchObject({
      code: 'agent/not-back',
      message: expect.stringMatching(last) as string,
    });
    expect(retained).toHaveLength(1);
  });
});
