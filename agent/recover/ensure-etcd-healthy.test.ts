import { expect, it } from 'vitest';
import {
  healthyCluster,
  machines,
  members,
  memberView,
  memory,
  noResponse,
  running,
} from '../status/testing/healthy-cluster.ts';
import { ensureEtcdHealthy } from './ensure-etcd-healthy.ts';
import type { RecoveryFacts } from './recovery-case.ts';
import { findCases } from './recovery-cases.ts';

const unknownMember = { id: 9n, hostname: 'cp-9', isLearner: false };
const removed = { name: 'cp-3', macs: [], at: '', isReplaced: false };

it.each<[string, Partial<RecoveryFacts>]>([
  [
    'cp-9, which is not a control plane',
    { machines: machines({ etcd: { ...memberView(1), members: [...members, unknownMember] } }) },
  ],
  ['it is upgrading', { machines: machines({}, { talos: { ...running, stage: 'upgrading' }, etcd: noResponse }) }],
  ['cp-3 was declared dead', { memory: { ...memory, removed: [removed] } }],
])('reports an etcd problem that matches no case: %s', (words, change) => {
  const facts = { ...healthyCluster, ...change };
  expect(findCases(facts)).toEqual([]);
  expect(() => ensureEtcdHealthy(facts)).toThrow(words);
});

it('accepts the replacement of a removed machine', () => {
  const facts = { ...healthyCluster, memory: { ...memory, removed: [{ ...removed, isReplaced: true }] } };
  expect(() => ensureEtcdHealthy(facts)).not.toThrow();
});
