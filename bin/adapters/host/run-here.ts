import { spawn } from 'node:child_process';
import { once } from 'node:events';

/**
 * Runs this program with these words on the terminal of this process, as if they had been typed there. Gives its exit code; 128
 * and more when a signal ended it.
 */
export async function runHere(words: readonly string[]): Promise<number> {
  const [node, program = ''] = process.argv;
  const child = spawn(node ?? process.execPath, [...process.execArgv, program, ...words], { stdio: 'inherit' });
  const [code] = (await once(child, 'exit')) as [number | null];
  return code ?? 128;
}
