import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** In CI all tools are stopped by then, so that the results are printed before its limit of 90 minutes. */
const deadline = performance.now() + (process.env['CI'] === 'true' ? 85 : 24 * 60) * 60_000;

export interface ToolOptions {
  /** A command that the tool is started through. */
  readonly wrapper?: readonly string[];
}

/** Runs a tool of node_modules/.bin and returns its exit code: 124 when it was stopped at its limit, 127 when it is missing. */
export function runTool([tool = '', ...args]: readonly string[], { wrapper = [] }: ToolOptions = {}): Promise<number> {
  return new Promise((resolve) => {
    const [command = '', ...words] = [...wrapper, join('node_modules', '.bin', tool), ...args];
    const child = spawn(command, words, { stdio: ['ignore', 'inherit', 'inherit'] });
    const limitMs = Math.max(0, deadline - performance.now());
    const limit = setTimeout(() => {
      console.error(`\n${tool} ${args.join(' ')}: stopped after ${Math.round(limitMs / 60_000)} min`);
      child.kill('SIGTERM');
      setTimeout(() => child.kill('SIGKILL'), 10_000).unref();
    }, limitMs);
    const settle = (code: number) => {
      clearTimeout(limit);
      resolve(code);
    };
    child.on('error', () => settle(127));
    child.on('exit', (code) => settle(code ?? 124));
  });
}

/**
 * A wrapper that runs a tool at low priority in a network namespace of its own, where its addresses and ports cannot
 * collide with those of another suite. Undefined when this user cannot create one.
 */
export function isolationWrapper(): readonly string[] | undefined {
  const [command, ...args] = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec nice -n 10 "$@"', 'sh'];
  return spawnSync(command, [...args, 'true']).status === 0 ? [command, ...args] : undefined;
}
