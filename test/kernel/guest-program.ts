import { createInterface } from 'node:readline';
import { thisNode } from '../../bin/adapters/node/node-world.ts';
import { millis } from '../../core/values/millis.ts';
import { runNodeCommand } from '../../node-agent/run-node-command.ts';
import { hangLimit } from '../runner/hang-limit.ts';

/** A request to the guest: a shell command or a node agent command. */
export type GuestRequest = { readonly shell: string } | { readonly order: object };

/** With -x, stderr names the command that failed. */
const runShell = (words: string) => thisNode.run('sh', ['-xc', words], millis(hangLimit));

const runAgentCommand = (command: object) =>
  runNodeCommand(thisNode, JSON.stringify(command)).catch((thrown: unknown) => ({ failed: String(thrown) }));

/** One process serves all requests, because Node takes seconds to start in the guest. */
console.log('ready');
for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line) as GuestRequest;
  const answer = 'shell' in request ? await runShell(request.shell) : await runAgentCommand(request.order);
  console.log(`answer ${JSON.stringify(answer)}`);
}
