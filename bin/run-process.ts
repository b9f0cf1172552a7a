import { limitHeapGrowth } from './adapters/host/limit-heap-growth.ts';
import { nodeWorld } from './node-world.ts';
import { runCli } from './run-cli.ts';

/** Runs this process's command line with the production adapters and returns the exit code. */
export function runProcess() {
  limitHeapGrowth();
  return runCli(process.argv.slice(2), nodeWorld);
}
