import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { nodeProcesses, readStartTime } from './node-processes.ts';

it('reports a process as ended if its PID is gone or reused, but not if it cannot be observed', async () => {
  const own = await nodeProcesses.own();
  const nameOf = async (pid = 0) => own?.replace(/-\d+-\d+$/, `-${pid}-${await readStartTime(pid)}`) ?? '';
  const child = spawn('sleep', ['60']);
  const name = await nameOf(child.pid);
  expect([await nodeProcesses.hasEnded(own ?? ''), await nodeProcesses.hasEnded(name)]).toEqual([false, false]);
  child.kill('SIGKILL');
  await once(child, 'close');
  expect(await nodeProcesses.hasEnded(name)).toBe(true);
  expect(await nodeProcesses.hasEnded(own?.replace(/\d+$/, '1') ?? '')).toBe(true);
  // Another host, another boot of this host, another container.
  const [boot = '', space = '', ...rest] = name.split('-');
  for (const elsewhere of [
    ['0123456789ab', space, ...rest],
    [boot, '1', ...rest],
    ['what', 'is', 'this'],
  ])
    expect(await nodeProcesses.hasEnded(elsewhere.join('-'))).toBe(false);
});
