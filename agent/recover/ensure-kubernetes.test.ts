import { expect, it } from 'vitest';
import type { KubeClient } from '../../cluster/index.ts';
import { healthySpec } from '../../installer/preflight/testing/healthy-rack.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { ensureKubernetes } from './ensure-kubernetes.ts';

const client = (isReady: boolean) => ({ readyz: async () => isReady }) as KubeClient;
const evaluate = (...ready: string[]) =>
  ensureKubernetes(
    {
      kube: (use) => use(client(ready.includes('shared'))),
      kubeAt: ({ name }, use) => use(client(ready.includes(name))),
    },
    healthySpec.machines,
    new AbortController().signal,
  );

it('distinguishes a lost VIP from API servers that are down, and fails for both', async () => {
  await expect(evaluate('shared')).resolves.toBeUndefined();
  await expect(evaluate('cp-2')).rejects.toThrow(mentions('cp-2', 'VIP'));
  await expect(evaluate()).rejects.toThrow(/^(?!.*VIP).*Kubernetes API/);
});
