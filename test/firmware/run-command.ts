import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { hangLimit } from '../runner/hang-limit.ts';

const execute = promisify(execFile);

/** Runs a program to completion and returns its stdout. Rejects with its stderr on failure. */
export async function runCommand(
  program: string,
  args: readonly string[],
  cwd?: string,
  env: Readonly<Record<string, string>> = {},
): Promise<string> {
  try {
    const { stdout } = await execute(program, args, {
      cwd,
      env: { ...process.env, ...env },
      maxBuffer: 64 * 1024 * 1024,
      timeout: hangLimit,
    });
    return stdout;
  } catch (thrown) {
    const printed = thrown instanceof Error && 'stderr' in thrown ? String(thrown.stderr) : '';
    throw new Error(`${program} ${args.join(' ')}: ${printed.trim()}`, { cause: thrown });
  }
}
