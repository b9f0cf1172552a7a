import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import about from '../../package.json' with { type: 'json' };

/** An installed `rackwright`. */
export interface Installation {
  readonly command: string;
  /** The folder that has `examples`. */
  readonly documents: string;
  /** A folder with the `node` that the user has, if any. */
  readonly nodeFolder?: string;
}

/** Creates a folder outside the checkout that an ordinary user can read. */
export async function openScratch(opened: AsyncDisposableStack): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-packages-'));
  opened.defer(() => rm(folder, { recursive: true, force: true }));
  await chmod(folder, 0o755);
  return folder;
}

/** Runs the command as `nobody`, in a network namespace that has only loopback. Returns its stdout. */
export async function runAsUser({ command, nodeFolder }: Installation, argv: readonly string[]): Promise<string> {
  const user = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];
  const namespace = ['--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
  const PATH = [...(nodeFolder === undefined ? [] : [nodeFolder]), '/usr/bin', '/usr/sbin', '/bin', '/sbin'].join(':');
  const options = { cwd: '/', env: { PATH, HOME: '/nonexistent' }, extendEnv: false, stdin: 'ignore' } as const;
  return (await execa('unshare', [...namespace, ...user, command, ...argv], options)).stdout;
}

/** Expects that `version`, `validate`, completion and a demo work. */
export async function expectWorking(installation: Installation, demo = 'install'): Promise<void> {
  const run = (...argv: readonly string[]) => runAsUser(installation, argv);
  expect(JSON.parse(await run('version', '-o', 'json'))).toMatchObject({
    rackwright: about.version,
    commit: expect.stringMatching(/^[0-9a-f]{12}/) as string,
    node: expect.stringMatching(/^24\./) as string,
  });
  expect(await run('validate', join(installation.documents, 'examples/three-nodes/rack.yaml'))).toContain('rack-7');
  expect(await run('complete', '--', 'vali')).toMatch(/^validate\b/);
  const events = (await run('demo', demo, '--json')).split('\n').map((line) => JSON.parse(line) as { type: string });
  expect(events.map(({ type }) => type)).toContain('step.done');
  expect(events.at(-1)).toMatchObject({ type: 'run.finished', exitCode: 0 });
}
