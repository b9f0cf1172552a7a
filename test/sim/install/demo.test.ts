import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';

it('killing the demo also stops its command', async () => {
  const demo = spawn(process.execPath, [resolve('dist/bin/rackwright.js'), 'demo'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [said] = (await once(demo.stdout, 'data')) as [Buffer];
  expect(said.toString()).toContain('rackwright up rack.yaml');
  demo.kill('SIGKILL');
  // The command writes to the same pipe, which closes only when both have exited.
  demo.stdout.resume();
  await once(demo.stdout, 'end');
});
