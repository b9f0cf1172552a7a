import { expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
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
  ['cp-9', { machines: machines({ etcd: { ...memberView(1), members: [...members, unknownMember] } }) }],
  ['upgrading', { machines: machines({}, { talos: { ...running, stage: 'upgrading' }, etcd: noResponse }) }],
  ['cp-3', { memory: { ...memory, removed: [removed] } }],
])('reports an etcd problem that matches no case, and names %s', (value, change) => {
  const facts = { ...healthyCluster, ...change };
  expect(findCases(facts)).toEqual([]);
  expect(() => ensureEtcdHealthy(facts)).toThrow(mentions(value));
});

it('accepts the replacement of a removed machine', () => {
  const facts = { ...healthyCluster, memory: { ...memory, removed: [{ ...removed, isReplaced: true }] } };
  expect(() => ensureEtcdHealthy(facts)).not.toThrow();
});
