import { expect, it } from 'vitest';
import type { KubeClient } from '../../../cluster/index.ts';
import { putBackInService } from './take-out-of-service.ts';

it('a machine returns to service only if it has rebooted since it was declared dead', async () => {
  const node = {
    metadata: { name: 'node-1' },
    spec: { taints: [{ key: 'node.kubernetes.io/out-of-service' }] },
    status: { nodeInfo: { bootID: 'this' }, conditions: [{ type: 'Ready', status: 'True' }] },
  };
  const client = { get: async () => node } as unknown as KubeClient;
  const calledDeadIn = (boot: string) =>
    putBackInService('node-1', (use) => use(client), { rememberedBoot: () => boot }).check(
      { uncertain: false, confirmed: false },
      new AbortController().signal,
    );
  await expect(calledDeadIn('this')).rejects.toMatchObject({ code: 'agent/came-back-without-reboot' });
  expect(await calledDeadIn('an earlier')).toMatchObject({ kind: 'todo' });
});
