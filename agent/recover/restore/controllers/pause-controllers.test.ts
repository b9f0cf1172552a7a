import { expect, it } from 'vitest';
import { agentDeployment } from '../../../../cluster/catalog/cluster-agent/deployment.ts';
import { operationAnnotations } from '../../../../cluster/catalog/cluster-agent/names.ts';
import type { KubeClient, KubeObject } from '../../../../cluster/index.ts';
import { pauseControllers } from './pause-controllers.ts';

it('suspends the operation of the cluster agent and scales the agent to zero', async () => {
  const changes: KubeObject[] = [];
  const client = {
    listResource: async () => [agentDeployment('image', 'lab', 2)],
    list: async (apiVersion: string, kind: string) => [{ apiVersion, kind, metadata: { name: 'lab' } }],
    change: async (object: KubeObject) => void changes.push(object),
  } as unknown as KubeClient;
  const step = pauseControllers((use) => use(client), []);
  const { signal } = new AbortController();
  const verdict = await step.check({ uncertain: false, confirmed: false }, signal);
  if (verdict.kind === 'todo') await step.apply?.(verdict.found, signal);
  expect(changes).toMatchObject([
    { kind: 'Operation', metadata: { annotations: { [operationAnnotations.suspend]: expect.any(String) as string } } },
    { kind: 'Deployment', spec: { replicas: 0 } },
  ]);
});
