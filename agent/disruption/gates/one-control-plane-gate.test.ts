import { expect, it } from 'vitest';
import { ensureOverridable } from '../../../core/plan/override-gates.ts';
import type { Step } from '../../../core/plan/step.ts';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { oneControlPlaneGate } from './one-control-plane-gate.ts';

async function gateWithDown(down: readonly string[]) {
  const rack = await InMemoryRack.start();
  for (const name of down) rack.machines.off(rack.machine(name));
  return oneControlPlaneGate('cp-1', ['cp-1', 'cp-2', 'cp-3'], (use) => use(rack.kubernetes.client));
}

it.each([
  [[], 'pass'],
  [['cp-1'], 'pass'],
  [['node-1'], 'pass'],
  [['cp-2'], 'wait'],
  [['cp-1', 'cp-3'], 'wait'],
])('with %j NotReady, answers %s for cp-1', async (down, kind) => {
  const gate = await gateWithDown(down);
  expect((await gate.check(undefined, new AbortController().signal)).kind).toBe(kind);
});

it('cannot be overridden', async () => {
  const plan = [{ gates: [await gateWithDown([])] } as unknown as Step];
  expect(() => ensureOverridable(plan, new Map([['one-control-plane', 'a reason']]))).toThrow(
    expect.objectContaining({ code: 'core/gate-not-overridden' }),
  );
});
