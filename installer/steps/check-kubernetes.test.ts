import { describe, expect, it } from 'vitest';
import type { KubeClient, KubeObject } from '../../cluster/index.ts';
import type { Verdict } from '../../core/plan/step.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { checkApi, checkSystemPods } from './check-kubernetes.ts';

const coreDns: KubeObject = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'coredns', namespace: 'kube-system' },
};
const emptyCluster = { get: async () => undefined } as unknown as KubeClient;

const check = async (objects: readonly KubeObject[], confirmed: boolean): Promise<Verdict> =>
  checkSystemPods({ kube: (use) => use(emptyCluster), bootstrapObjects: async () => objects, after: [] }).check(
    { uncertain: false, confirmed },
    new AbortController().signal,
  );

describe('checkSystemPods', () => {
  it('waits for a workload that Talos has yet to create', async () => {
    expect(await check([coreDns], false)).toMatchObject({
      kind: 'blocked',
      reason: expect.stringContaining('coredns') as string,
    });
  });

  it('does not wait for workloads that the config disables', async () => {
    expect(await check([], false)).toEqual({ kind: 'done' });
  });

  it('does not wait for a workload that was deleted after the step had passed', async () => {
    expect(await check([coreDns], true)).toEqual({ kind: 'done' });
  });
});

describe('checkApi', () => {
  const checkWith = (message: string): Promise<Verdict> =>
    checkApi({ kube: () => Promise.reject(new Error(message)), after: [] }).check(
      { uncertain: false, confirmed: false },
      new AbortController().signal,
    );

  it('takes a refused connection for an API server that is starting', async () => {
    expect(await checkWith('connect ECONNREFUSED 10.0.0.10:6443')).toEqual({
      kind: 'blocked',
      reason: mentioning('kube-apiserver'),
    });
  });

  it('reports any other error', async () => {
    await expect(checkWith('connect EHOSTUNREACH 10.0.0.10:6443')).rejects.toThrow('EHOSTUNREACH');
  });
});
