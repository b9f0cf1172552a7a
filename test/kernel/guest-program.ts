import { createInterface } from 'node:readline';
import { thisNode } from '../../bin/adapters/node/node-world.ts';
import { minutes } from '../../core/values/millis.ts';
import { carryOut } from '../../node-agent/carry-out.ts';

/** What the test wants of the guest: a line of a shell, or that the agent carries out an order. */
export type GuestRequest = { readonly shell: string } | { readonly order: object };

/** With -x its errors name the command that failed. */
const runShell = (words: string) => thisNode.run('sh', ['-xc', words], minutes(2));

const obey = (order: object) =>
  carryOut(thisNode, JSON.stringify(order)).catch((thrown: unknown) => ({ failed: String(thrown) }));

/** Runs in the guest for as long as it lives, because a Node takes seconds to start there. */
console.log('ready');
for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line) as GuestRequest;
  const answer = 'shell' in request ? await runShell(request.shell) : await obey(request.order);
  console.log(`answer ${JSON.stringify(answer)}`);
}
