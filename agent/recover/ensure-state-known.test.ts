import { expect, it } from 'vitest';
import {
  flux,
  healthyCluster,
  machines,
  nodes,
  noResponse,
  timedOut,
  worker,
} from '../status/testing/healthy-cluster.ts';
import { ensureMachinesReachable, ensureStateKnown } from './ensure-state-known.ts';

it('refuses success while a worker is unreachable and its node is still Ready', () => {
  const facts = { ...healthyCluster, machines: machines().with(3, { ...worker, talos: noResponse }) };
  expect(() => ensureMachinesReachable(facts)).toThrow('Cannot reach node-1');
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

it('names every query without a result', () => {
  const facts = { ...healthyCluster, storage: timedOut, unknown: ['the etcd log of cp-1 timed out'] };
  expect(() => ensureStateKnown(facts)).toThrow('LINSTOR timed out; the etcd log of cp-1 timed out');
});
