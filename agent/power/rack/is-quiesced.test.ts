import { expect, it } from 'vitest';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { isQuiesced } from './is-quiesced.ts';
import type { SwitchedMachine } from './rack-plans.ts';

const machine = (name: string, state: string) =>
  ({ entry: { name }, power: { status: async () => state } }) as unknown as SwitchedMachine;

it.each([
  ['off', true, true],
  ['off', false, false],
  ['on', true, false],
])('with the worker %s and cordons %s, the rack is quiesced: %s', async (state, unschedulable, expected) => {
  const nodes = ['cp-1', 'node-1'].map((name) => ({ metadata: { name }, spec: { unschedulable } }));
  const kube: UseKube = (use) => use({ list: async () => nodes } as never);
  const rack = { workers: [machine('node-1', state)], controlPlanes: [machine('cp-1', 'on')], kube };
  expect(await isQuiesced(rack, new AbortController().signal)).toBe(expected);
});
