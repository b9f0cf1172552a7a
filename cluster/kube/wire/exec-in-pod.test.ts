import { expect, it } from 'vitest';
import { seconds } from '../../../core/values/millis.ts';
import { execInPod } from './exec-in-pod.ts';

const command = { namespace: 'a', pod: 'b', container: 'c', words: ['true'], deadline: seconds(1) };

it('does not treat a closed connection as a finished command', async () => {
  const exec = async () => ({ once: (_event: string, close: () => void) => close(), terminate() {} }) as never;
  await expect(execInPod({ exec }, command, new AbortController().signal)).rejects.toThrow(
    'closed before the command finished',
  );
});

it('can be cancelled while connecting', async () => {
  const leaving = new AbortController();
  const running = execInPod({ exec: () => new Promise(() => {}) }, command, leaving.signal);
  leaving.abort();
  await expect(running).rejects.toThrow('cancelled');
});
