import { expect, it, vi } from 'vitest';
import { noCluster } from '../access/cluster-access.ts';
import { bootServerSwitch } from './boot-server-switch.ts';

it('starts the server once, and closes it once', async () => {
  const close = vi.fn<() => Promise<void>>(async () => undefined);
  const serve = vi.fn<() => Promise<{ close: typeof close }>>(async () => ({ close }));
  const server = bootServerSwitch(serve);
  await server.stop();
  expect(serve).not.toHaveBeenCalled();
  await Promise.all([server.start(), server.tryStart()]);
  await server.stop();
  await server.stop();
  expect([serve.mock.calls.length, close.mock.calls.length]).toEqual([1, 1]);
});

it('reports a failure to tryStart, and throws it once the server is required', async () => {
  const fault = noCluster({ rack: 'lab' });
  const server = bootServerSwitch(() => Promise.reject(fault));
  expect(await server.tryStart()).toBe(fault.message);
  await expect(server.start()).rejects.toBe(fault);
  await expect(server.stop()).resolves.toBeUndefined();
});

it('answers no request while it only listens', async () => {
  const serve = vi.fn<Parameters<typeof bootServerSwitch>[0]>(async () => ({ close: async () => undefined }));
  const server = bootServerSwitch(serve);
  const mayAnswer = () => serve.mock.calls.map(([may]) => may());
  await server.listen();
  expect(mayAnswer()).toEqual([false]);
  await server.start();
  expect(mayAnswer()).toEqual([true]);
});
