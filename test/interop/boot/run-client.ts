import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** Runs a third-party client to completion and returns its exit code and output. */
export async function runClient(program: string, args: readonly string[]): Promise<{ code: number; printed: string }> {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let printed = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => (printed += chunk.toString()));
  const [code] = (await once(child, 'close')) as [number | null];
  return { code: code ?? -1, printed };
}
