import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { nodeFlags } from '../../../packaging/set-up.ts';

export interface Cost {
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
}

export interface Finished {
  readonly exitCode: number | null;
  readonly out: string;
  readonly err: string;
}

/**
 * Starts Node as the installed command does. On exit it writes its process status, which has the peak memory, to the
 * working directory.
 */
export const measuredNode: readonly string[] = [
  process.execPath,
  ...nodeFlags,
  '--import',
  `data:text/javascript,import fs from 'node:fs';
  process.once('exit', () => fs.writeFileSync('process-status', fs.readFileSync('/proc/self/status')));`,
];

/** The peak resident memory of the last `measuredNode` in this folder. */
export const peakMebibytes = (folder: string): number =>
  Number(/VmHWM:\s*(\d+)/.exec(readFileSync(join(folder, 'process-status'), 'utf8'))?.[1]) / 1024;

/** The CPU time of all child processes that have exited: cutime and cstime in proc_pid_stat(5). */
function childrenCpuSeconds(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

/** Measures the child processes that `work` runs. Nothing else may start processes meanwhile. */
export async function measure<T>(work: () => Promise<T>): Promise<Cost & { readonly result: T }> {
  const [cpu, startedAt] = [childrenCpuSeconds(), performance.now()];
  const result = await work();
  return { result, cpuSeconds: childrenCpuSeconds() - cpu, wallSeconds: (performance.now() - startedAt) / 1000 };
}

/** Runs a program with `folder` as its working and home directory. It is killed after five minutes. */
export async function runIn(folder: string, [program = '', ...argv]: readonly string[]): Promise<Finished> {
  const env = { HOME: folder, PATH: process.env['PATH'] };
  const child = spawn(program, argv, {
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: 300_000,
    killSignal: 'SIGKILL',
  });
  const [out, err] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { exitCode: child.exitCode, out, err };
}
