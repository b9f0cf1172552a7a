import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { evaluateGates, type Gate, wait } from './gate.ts';
import { ensureOverridable, overrideGates } from './override-gates.ts';
import { type Step, todo } from './step.ts';

const { signal } = new AbortController();
const gate = (id: string, more: Partial<Gate> = {}): Gate => ({
  ...{ id, title: id, check: async () => wait(`${id} is not well`) },
  ...more,
});
const step: Step = {
  ...{ id: 'a', title: 'a', after: [], timeout: 1 as Step['timeout'] },
  check: async () => todo('to do'),
  gates: [gate('neighbours'), gate('etcd', { isFinal: true })],
};

describe('gate override', () => {
  it('passes the gate and records its objection and the reason', async () => {
    const [own, other] = overrideGates([step], new Map([['neighbours', 'node-9 is scrap']]))[0]?.gates ?? [];
    expect(await evaluateGates([own!], undefined, signal)).toEqual({
      kind: 'pass',
      overridden: [{ check: 'neighbours', says: 'neighbours is not well', reason: 'node-9 is scrap' }],
    });
    expect(await evaluateGates([other!], undefined, signal)).toMatchObject({ kind: 'wait' });
  });

  it('has no effect on a final gate and is rejected before the run starts', async () => {
    const overrides = new Map([['etcd', 'I know better']]);
    const refusal = (gate: string): Error =>
      expect.objectContaining({ code: 'core/gate-not-overridden', message: mentioning(gate) }) as Error;
    expect(() => ensureOverridable([step], overrides)).toThrow(refusal('etcd'));
    expect(() => ensureOverridable([step], new Map([['typo', 'x']]))).toThrow(refusal('typo'));
    const [, etcd] = overrideGates([step], overrides)[0]?.gates ?? [];
    expect(await evaluateGates([etcd!], undefined, signal)).toMatchObject({ kind: 'wait' });
  });
});
