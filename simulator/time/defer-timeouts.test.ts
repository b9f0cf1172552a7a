import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { deferTimeouts } from './defer-timeouts.ts';

it('lets a timeout expire only after real time and the deferral have both passed', async () => {
  const [isDue, mayExpire] = [Promise.withResolvers<undefined>(), Promise.withResolvers<undefined>()];
  onTestFinished(deferTimeouts(() => () => (isDue.resolve(undefined), mayExpire.promise)));
  const signal = AbortSignal.timeout(1);
  await isDue.promise;
  expect(signal.aborted).toBe(false);
  mayExpire.resolve(undefined);
  await once(signal, 'abort');
  expect(signal.reason).toMatchObject({ name: 'TimeoutError' });
});
