import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { nodeProcesses, startTimeOf } from './node-processes.ts';

it('a process has ended when nobody has its PID any more, or somebody who started later, and never when it cannot be seen', async () => {
  const own = await nodeProcesses.own();
  const nameOf = async (pid = 0) => own?.replace(/-\d+-\d+$/, `-${pid}-${await startTimeOf(pid)}`) ?? '';
  const child = spawn('sleep', ['60']);
  const name = await nameOf(child.pid);
  expect([await nodeProcesses.hasEnded(own ?? ''), await nodeProcesses.hasEnded(name)]).toEqual([false, false]);
  child.kill('SIGKILL');
  await once(child, 'close');
  expect(await nodeProcesses.hasEnded(name)).toBe(true);
  expect(await nodeProcesses.hasEnded(own?.replace(/\d+$/, '1') ?? '')).toBe(true);
  // Another computer, another start of this one, another container.
  const [boot = '', space = '', ...rest] = name.split('-');
  for (const elsewhere of [
    ['0123456789ab', space, ...rest],
    [boot, '1', ...rest],
    ['what', 'is', 'this'],
  ])
    expect(await nodeProcesses.hasEnded(elsewhere.join('-'))).toBe(false);
});
