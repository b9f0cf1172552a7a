import { describe, expect, it } from 'vitest';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import type { KubeObject } from './kube-object.ts';
import {
  daemonSetReadiness,
  deploymentReadiness,
  internalAddresses,
  isEstablished,
  isSchedulable,
  nodeReadiness,
  readiness,
} from './readiness.ts';

const object = (kind: string, status: object, rest: object = {}, generation = 2): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name: 'it', namespace: 'here', generation },
  ...rest,
  status,
});
const condition = (type: string, status: string, reason = 'Because', message = 'of this') => ({
  type,
  status,
  reason,
  message,
});

describe('isEstablished', () => {
  it('requires both NamesAccepted and Established', () => {
    const crd = (...conditions: object[]) => object('CustomResourceDefinition', { conditions });
    expect(isEstablished(crd(condition('NamesAccepted', 'True'), condition('Established', 'True')))).toBe(true);
    expect(isEstablished(crd(condition('NamesAccepted', 'True'), condition('Established', 'False')))).toBe(false);
    expect(isEstablished(crd(condition('Established', 'True')))).toBe(false);
    expect(isEstablished(crd())).toBe(false);
  });
});

describe('readiness', () => {
  const flux = (observedGeneration: number | undefined, ...conditions: object[]) =>
    object('Kustomization', { observedGeneration, conditions });

  it('is ready when Ready is true for the current generation', () => {
    expect(readiness(flux(2, condition('Ready', 'True')))).toEqual({ kind: 'ready' });
  });

  it('waits while the controller has seen only an older generation', () => {
    expect(readiness(flux(1, condition('Ready', 'True')))).toMatchObject({ kind: 'waiting' });
    expect(readiness(flux(-1))).toMatchObject({ kind: 'waiting' });
  });

  it('waits for an object without a status', () => {
    expect(readiness(object('Kustomization', {}))).toEqual({
      kind: 'waiting',
      reason: mentioning('Kustomization here/it'),
    });
  });

  it('reports the message of the controller while waiting', () => {
    expect(
      readiness(
        flux(2, condition('Ready', 'False', 'ArtifactFailed', 'no artifact'), condition('Reconciling', 'True')),
      ),
    ).toEqual({
      kind: 'waiting',
      reason: 'Kustomization here/it: ArtifactFailed: no artifact',
    });
  });

  it('waits while Reconciling, even if the previous revision is Ready', () => {
    expect(readiness(flux(2, condition('Ready', 'True'), condition('Reconciling', 'True')))).toMatchObject({
      kind: 'waiting',
    });
  });

  describe('with a generation per condition, as Flux controllers write it', () => {
    const own = (one: object, observedGeneration = 2) => ({ ...one, observedGeneration });
    const failed = own(condition('Ready', 'False', 'GitOperationFailed', 'repository not found'));
    const retrying = own(condition('Reconciling', 'True', 'ProgressingWithRetry', 'building artifact'));
    const reasonOf = (seen: number | undefined, ...conditions: object[]) => readiness(flux(seen, ...conditions));

    it('reports a failing generation that was never marked as observed', () => {
      expect(reasonOf(-1, retrying, failed)).toEqual({
        kind: 'waiting',
        reason: 'Kustomization here/it: GitOperationFailed: repository not found',
      });
    });

    it('reports the last failure during a retry, and otherwise the progress', () => {
      const trying = own(condition('Ready', 'Unknown', 'Progressing', 'building artifact'));
      const fetch = own(condition('FetchFailed', 'True', 'GitOperationFailed', 'repository not found'));
      const building = own(condition('Reconciling', 'True', 'Progressing', 'building manifests'));
      expect(reasonOf(-1, retrying, trying, fetch)).toMatchObject({
        reason: expect.stringMatching(/not found$/) as string,
      });
      expect(reasonOf(-1, building, trying)).toMatchObject({ reason: expect.stringMatching(/manifests$/) as string });
    });

    it('ignores the message of an older generation', () => {
      for (const conditions of [
        [own(failed, 1)],
        [own(condition('Ready', 'True'), 1)],
        [own(condition('Ready', 'True'))],
      ]) {
        expect(reasonOf(1, ...conditions)).toEqual(readiness(object('Kustomization', {})));
      }
    });

    it('is stalled for the current generation even if that was never marked as observed', () => {
      const stalled = own(condition('Stalled', 'True', 'AccessDenied', 'no'));
      expect(reasonOf(-1, failed, stalled)).toEqual({
        kind: 'stalled',
        reason: 'Kustomization here/it: AccessDenied: no',
      });
      expect(reasonOf(1, own(stalled, 1))).toMatchObject({ kind: 'waiting' });
    });

    it('is not ready while suspended, even if observed and Ready', () => {
      const is = object(
        'Kustomization',
        { observedGeneration: 2, conditions: [own(condition('Ready', 'True'), 1)] },
        { spec: { suspend: true } },
      );
      expect(readiness(is)).toMatchObject({ kind: 'waiting', reason: mentioning('here/it') });
      expect(readiness(is)).not.toEqual(readiness({ ...is, spec: {} }));
    });
  });

  it('reports Stalled with its message', () => {
    const stalled = flux(2, condition('Ready', 'False'), condition('Stalled', 'True', 'InvalidPath', 'no such path'));
    expect(readiness(stalled)).toEqual({ kind: 'stalled', reason: 'Kustomization here/it: InvalidPath: no such path' });
  });

  it('ignores Stalled from an older generation', () => {
    expect(readiness(flux(1, condition('Stalled', 'True')))).toMatchObject({ kind: 'waiting' });
  });
});

describe('deploymentReadiness', () => {
  const deployment = (status: object, replicas = 1) => object('Deployment', status, { spec: { replicas } });
  const full = { observedGeneration: 2, replicas: 1, updatedReplicas: 1, availableReplicas: 1 };
  const conditions = [condition('Available', 'True'), condition('Progressing', 'True')];

  it('is available when every replica is updated and available', () => {
    expect(deploymentReadiness(deployment({ ...full, conditions }))).toEqual({ kind: 'ready' });
  });

  it.each([
    ['an older generation', { ...full, observedGeneration: 1, conditions }],
    ['a replica that is not available', { ...full, availableReplicas: 0, conditions }],
    ['a replica of an older template', { ...full, replicas: 2, conditions }],
    ['no condition', { ...full, conditions: [] }],
    ['an empty status', {}],
  ])('is not available with %s', (_, status) => {
    expect(deploymentReadiness(deployment(status))).toMatchObject({ kind: 'waiting' });
  });

  it('reports why pods cannot be created', () => {
    const failed = condition('ReplicaFailure', 'True', 'FailedCreate', 'violates PodSecurity');
    expect(deploymentReadiness(deployment({ ...full, replicas: 0, conditions: [failed] }))).toEqual({
      kind: 'waiting',
      reason: 'Deployment here/it: FailedCreate: violates PodSecurity',
    });
  });
});

describe('nodeReadiness', () => {
  it('reports the message of the kubelet', () => {
    const message = 'container runtime network not ready: cni plugin not initialized';
    expect(
      nodeReadiness(object('Node', { conditions: [condition('Ready', 'False', 'KubeletNotReady', message)] })),
    ).toEqual({
      kind: 'waiting',
      reason: `Node here/it: KubeletNotReady: ${message}`,
    });
    expect(nodeReadiness(object('Node', { conditions: [condition('Ready', 'True')] }))).toEqual({ kind: 'ready' });
    expect(nodeReadiness(object('Node', { conditions: [condition('Ready', 'Unknown')] }))).toMatchObject({
      kind: 'waiting',
    });
  });
});

describe('daemonSetReadiness', () => {
  const full = { observedGeneration: 2, desiredNumberScheduled: 3, updatedNumberScheduled: 3, numberAvailable: 3 };

  it('is ready when every scheduled pod is updated, including when there are none', () => {
    expect(daemonSetReadiness(object('DaemonSet', full))).toEqual({ kind: 'ready' });
    expect(daemonSetReadiness(object('DaemonSet', { observedGeneration: 2 }))).toEqual({ kind: 'ready' });
  });

  it.each([
    ['an older generation', { ...full, observedGeneration: 1 }, mentions('here/it')],
    ['no status', {}, mentions('here/it')],
    ['a pod that is not available', { ...full, numberAvailable: 2 }, mentions('here/it', 2, 3, 3)],
    ['a pod of an older template', { ...full, updatedNumberScheduled: 1 }, mentions(3, 3, 1)],
  ])('waits with %s', (_, status, reason) => {
    expect(daemonSetReadiness(object('DaemonSet', status))).toEqual({
      kind: 'waiting',
      reason: expect.stringMatching(reason) as string,
    });
  });
});

describe('a node', () => {
  const addresses = [
    { type: 'Hostname', address: 'node-1' },
    { type: 'InternalIP', address: '10.0.0.11' },
    { type: 'InternalIP', address: 'fd00::11' },
  ];

  it('lists its internal addresses', () => {
    expect(internalAddresses(object('Node', { addresses }))).toEqual(['10.0.0.11', 'fd00::11']);
    expect(internalAddresses(object('Node', {}))).toEqual([]);
  });

  it('is schedulable when Ready and not cordoned', () => {
    const ready = { conditions: [condition('Ready', 'True')] };
    expect(isSchedulable(object('Node', ready))).toBe(true);
    expect(isSchedulable(object('Node', ready, { spec: { unschedulable: true } }))).toBe(false);
    expect(isSchedulable(object('Node', {}))).toBe(false);
  });
});
