import { spawn } from 'node:child_process';
import { once } from 'node:events';

/**
 * Runs Rackwright with these arguments on the current terminal. Returns its exit code, 128 or more if a signal killed
 * it.
 */
export async function runInTerminal(args: readonly string[]): Promise<number> {
  const [node, program = ''] = process.argv;
  const child = spawn(node ?? process.execPath, [...process.execArgv, program, ...args], { stdio: 'inherit' });
  const [code] = (await once(child, 'exit')) as [number | null];
  return code ?? 128;
}
