import { expect, it, vi } from 'vitest';
import { seconds } from '../../../core/values/millis.ts';
import { execInPod } from './exec-in-pod.ts';

const command = { namespace: 'a', pod: 'b', container: 'c', words: ['true'], deadline: seconds(1) };

it('does not treat a closed connection as a finished command', async () => {
  const close = vi.fn((_event: string, listener: () => void) => listener());
  const exec = async () => ({ once: close, terminate() {} }) as never;
  await expect(execInPod({ exec }, command, new AbortController().signal)).rejects.toThrow(Error);
  expect(close).toHaveBeenCalledWith('close', expect.any(Function));
});

it('can be cancelled while connecting', async () => {
  const leaving = new AbortController();
  const running = execInPod({ exec: () => new Promise(() => {}) }, command, leaving.signal);
  leaving.abort();
  await expect(running).rejects.toThrow(Error);
});
