import { runNodeCommand } from '../../node-agent/run-node-command.ts';
import { thisNode } from '../adapters/node/node-world.ts';

/**
 * Entry point of the node agent, which runs one command (`node-agent/order.ts`) on a node and exits. It prints the
 * result as one line of JSON. An error is printed under `failed`, with exit code 1.
 */
try {
  console.log(JSON.stringify(await runNodeCommand(thisNode, process.argv[2] ?? '')));
} catch (thrown) {
  console.log(JSON.stringify({ failed: thrown instanceof Error ? thrown.message : String(thrown) }));
  process.exitCode = 1;
}
