import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { healthySpec } from '../preflight/testing/healthy-rack.ts';
import { localClockGate } from './local-clock-gate.ts';
import { nothingPlanned, type PlannedFacts } from './planned-facts.ts';

function evaluate(isSynchronized: boolean | undefined, planned: Partial<PlannedFacts> = {}) {
  const spec = { ...healthySpec, network: { ...healthySpec.network, timeServers: [] } };
  const ports = { clock: new VirtualClock(), host: { isClockSynchronized: async () => isSynchronized } } as never;
  return localClockGate(spec, ports, { ...nothingPlanned, ...planned }).check(undefined, new AbortController().signal);
}

describe('localClockGate', () => {
  it('stops only for an unsynchronized clock', async () => {
    expect(await evaluate(false)).toMatchObject({
      kind: 'stop',
      fault: { code: 'installer/own-clock-wrong', exitCode: 3 },
    });
    expect([await evaluate(true), await evaluate(undefined)]).toEqual([{ kind: 'pass' }, { kind: 'pass' }]);
  });

  it('passes with an override, and records it once', async () => {
    const overrides = [{ check: 'own-clock', reason: 'lab' }];
    const message = mentioning('NTP');
    expect(await evaluate(false, { overrides })).toEqual({
      kind: 'pass',
      overridden: [{ check: 'own-clock', says: message, reason: 'lab' }],
    });
    const inPlan = [{ check: 'own-clock', status: 'fail', says: '', override: 'lab' }] as const;
    expect(await evaluate(false, { overrides, checks: inPlan })).toEqual({ kind: 'pass' });
    expect(await evaluate(false, { overrides: [{ check: 'clock', reason: 'lab' }] })).toMatchObject({ kind: 'stop' });
  });
});
