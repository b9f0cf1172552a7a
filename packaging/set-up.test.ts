import { execFile } from 'node:child_process';
import { chmod, mkdir, mkdtemp, readdir, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { mentions } from '../test/fakes/mentions.ts';
import { setUp } from './set-up.ts';

const run = promisify(execFile);
/** An unprivileged user unrelated to the checkout, if the tests may switch users. */
const nobody = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

describe('the command installed by npm run setup', () => {
  let prefix: string;
  let command: string;

  beforeAll(async () => {
    prefix = await mkdtemp(join(tmpdir(), "rackwright's setup-"));
    await chmod(prefix, 0o755);
    const umask = process.umask(0o077);
    command = await setUp({ prefix: join(prefix, 'local'), build: 'first' });
    process.umask(umask);
  });
  afterAll(() => rm(prefix, { recursive: true, force: true }));

  it('runs for any user in any directory, without a system Node and regardless of root’s umask', async () => {
    const where = { ...nobody, cwd: '/', env: { PATH: '/nowhere', HOME: '/nonexistent' } };
    expect((await run(command, ['--version'], where)).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
    expect(JSON.parse((await run(command, ['schema'], where)).stdout)).toHaveProperty('title');
  });

  it('can import every chunk', async () => {
    const parts = (await readdir(join(prefix, 'local/lib/rackwright/first/lib'))).filter(
      // Entry points would run, and devtools is only for developing Ink and is never loaded.
      (name) => name.endsWith('.js') && !name.endsWith('rackwright.js') && !name.startsWith('devtools'),
    );
    const load = `for (const name of ${JSON.stringify(parts)}) await import('./' + name); process.exit();`;
    const where = { cwd: join(prefix, 'local/lib/rackwright/first/lib') };
    await run('../node', ['--input-type=module', '--eval', load], where);
  });

  it('validates a rack file', async () => {
    const { stdout } = await run(command, ['validate', resolve('examples/three-nodes/rack.yaml')]);
    expect(stdout).toMatch(mentions('rack.yaml', 'rack-7', 'v1.13.9'));
  });

  it('resolves relative paths against the caller’s working directory', async () => {
    await writeFile(join(prefix, 'mine.yaml'), 'kind: Nothing\n');
    const failed = await run(command, ['journal', 'show', 'mine.yaml'], { ...nobody, cwd: prefix }).catch(
      (reason: unknown) => reason,
    );
    expect(failed).toMatchObject({ code: 4, stderr: expect.stringContaining('mine.yaml:1') as string });
  });

  it('keeps the previous build for running processes and removes older ones', async () => {
    const builds = join(prefix, 'local/lib/rackwright');
    await mkdir(join(builds, 'ancient'));
    await utimes(join(builds, 'ancient'), 0, 0);
    await setUp({ prefix: join(prefix, 'local'), build: 'second' });
    expect(await readdir(builds)).toEqual(['first', 'second']);
    expect((await run(command, ['--version'], nobody)).stdout).not.toBe('');
  });
});
