import { expect, it } from 'vitest';
import { resourceKinds } from '../client/resources/resource-kinds.ts';
import type { TalosClient } from '../client/talos-client.ts';
import { readHardware } from './read-hardware.ts';

it.each([
  [true, ['.', 'tpmrm0'], true],
  [true, ['.'], false],
  [false, ['.', 'tpmrm0'], undefined],
])('with Secure Boot %s and the TPM devices %j, reports a TPM as %s', async (secureBoot, devices, hasTpm) => {
  const client = {
    cosiList: async (kind: unknown) =>
      kind === resourceKinds.securityStates ? [{ id: 'securitystate', spec: { secureBoot, bootedWithUKI: true } }] : [],
    async *listFiles({ root }: { root: string }) {
      if (root === '/sys/class/tpmrm') yield* devices.map((relativePath) => ({ relativePath }));
    },
  };
  expect((await readHardware(client as unknown as TalosClient, undefined)).hardware.hasTpm).toBe(hasTpm);
});
