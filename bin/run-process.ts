import type { ExitCode } from '../core/fault.ts';
import { flushOutput } from './adapters/host/flush-output.ts';
import { limitHeapGrowth } from './adapters/host/limit-heap-growth.ts';
import { nodeWorld } from './node-world.ts';
import { runCli } from './run-cli.ts';

/** Runs this process's command line with the production adapters and returns the exit code once all output is written. */
export async function runProcess(): Promise<ExitCode> {
  limitHeapGrowth();
  const exitCode = await runCli(process.argv.slice(2), nodeWorld);
  await Promise.all([flushOutput(process.stdout), flushOutput(process.stderr)]);
  return exitCode;
}
