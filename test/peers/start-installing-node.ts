import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { buildGo } from './build-go.ts';
import type { ReceivedRequest } from './start-talos-node.ts';

export interface InstallingNode {
  /** Stops the node, and returns every request that it received, in order. */
  stop(): Promise<readonly ReceivedRequest[]>;
}

/**
 * Starts the Go node on port 50000 of a loopback address. It waits in maintenance mode, accepts a config that Talos'
 * own code validates, and restarts with a certificate from the config's CA. After that it accepts only clients of that
 * CA.
 */
export async function startInstallingNode(address: string): Promise<InstallingNode> {
  const child = spawn(await buildGo('talos-node'), { stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  child.stdin.write(`${JSON.stringify({ address })}\n`);
  const received: ReceivedRequest[] = [];
  const isUp = Promise.withResolvers<undefined>();
  const lines = createInterface(child.stdout);
  const outputClosed = once(lines, 'close');
  lines.on('line', (line) => {
    if (line.startsWith('{')) received.push(JSON.parse(line) as ReceivedRequest);
    else isUp.resolve(undefined);
  });
  await Promise.race([isUp.promise, ended.then(() => Promise.reject(new Error(`no node on ${address}`)))]);
  return {
    async stop() {
      child.stdin.end();
      await Promise.all([ended, outputClosed]);
      return received;
    },
  };
}
