import { limitHeapGrowth } from './adapters/host/limit-heap-growth.ts';
import { nodeWorld } from './node-world.ts';
import { runCli } from './run-cli.ts';

/** Runs the command line of this process in the real world, and gives its exit code. */
export function runProcess() {
  limitHeapGrowth();
  return runCli(process.argv.slice(2), nodeWorld);
}
