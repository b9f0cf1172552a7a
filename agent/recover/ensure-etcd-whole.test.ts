import { expect, it } from 'vitest';
import { machines, members, memory, running, silent, voice, well } from '../status/testing/well-cluster.ts';
import { ensureEtcdWhole } from './ensure-etcd-whole.ts';
import type { RecoveryFacts } from './recovery-case.ts';
import { findCases } from './recovery-cases.ts';

const stranger = { id: 9n, hostname: 'cp-9', isLearner: false };
const removed = { name: 'cp-3', macs: [], at: '', isReplaced: false };

it.each<[string, Partial<RecoveryFacts>]>([
  [
    'cp-9, which is not a control plane',
    { machines: machines({ etcd: { ...voice(1), members: [...members, stranger] } }) },
  ],
  ['it is upgrading', { machines: machines({}, { talos: { ...running, stage: 'upgrading' }, etcd: silent }) }],
  ['cp-3 was declared dead', { memory: { ...memory, removed: [removed] } }],
])('reports an etcd problem that matches no case: %s', (words, change) => {
  const facts = { ...well, ...change };
  expect(findCases(facts)).toEqual([]);
  expect(() => ensureEtcdWhole(facts)).toThrow(words);
});

it('accepts the replacement of a removed machine', () => {
  const facts = { ...well, memory: { ...memory, removed: [{ ...removed, isReplaced: true }] } };
  expect(() => ensureEtcdWhole(facts)).not.toThrow();
});
