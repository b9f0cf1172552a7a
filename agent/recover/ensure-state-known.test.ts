import { expect, it } from 'vitest';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import {
  flux,
  healthyCluster,
  leaderless,
  machines,
  nodes,
  noResponse,
  off,
  timedOut,
  worker,
} from '../status/testing/healthy-cluster.ts';
import { ensureMachinesReachable, ensureStateKnown } from './ensure-state-known.ts';
import { findCases } from './recovery-cases.ts';

it('refuses success while a worker is unreachable and its node is still Ready', () => {
  const facts = { ...healthyCluster, machines: machines().with(3, { ...worker, talos: noResponse }) };
  expect(() => ensureMachinesReachable(facts)).toThrow(mentions('node-1'));
});

it('accepts that a worker that was taken out of service is down', () => {
  const facts = {
    ...healthyCluster,
    machines: machines().with(3, { ...worker, talos: timedOut }),
    kubernetes: { flux, nodes: nodes.with(3, { name: 'node-1', isCordoned: false, isOutOfService: true }) },
  };
  expect(() => ensureStateKnown(facts)).not.toThrow();
  expect(() => ensureMachinesReachable(facts)).not.toThrow();
});

it('proposes a restore only by name while the BMC of an unreachable control plane does not respond', () => {
  const facts = {
    ...healthyCluster,
    machines: machines({ etcd: leaderless(1) }, off, off),
    kubernetes: noResponse,
    switches: new Map([['cp-2', 'unknown' as const]]),
  };
  expect(findCases(facts)).toEqual([]);
  expect(() => ensureStateKnown(facts)).toThrow(mentions('cp-2'));
  expect(findCases(facts, 'quorum-lost').map(({ row }) => row.kind)).toEqual(['quorum-lost']);
});

it('names every query without a result', () => {
  const facts = { ...healthyCluster, storage: timedOut, unknown: ['the etcd log of cp-1 timed out'] };
  expect(() => ensureStateKnown(facts)).toThrow(mentions('LINSTOR', 'the etcd log of cp-1 timed out'));
});

it('does not claim that nothing was changed when a part is still unknown after a repair', () => {
  expect(() => ensureStateKnown({ ...healthyCluster, storage: timedOut }, 'etcd is defragmented')).toThrow(
    expect.objectContaining({ exitCode: 6, state: mentioning('etcd is defragmented') }),
  );
});
