import { carryOut } from '../../node-agent/carry-out.ts';
import { thisNode } from '../adapters/node/node-world.ts';

/**
 * The program that runs on a node for as long as one order takes (`node-agent/order.ts`). It prints its answer as one line of JSON;
 * what went wrong is there, too, under `failed`, with exit code 1.
 */
try {
  console.log(JSON.stringify(await carryOut(thisNode, process.argv[2] ?? '')));
} catch (thrown) {
  console.log(JSON.stringify({ failed: thrown instanceof Error ? thrown.message : String(thrown) }));
  process.exitCode = 1;
}
