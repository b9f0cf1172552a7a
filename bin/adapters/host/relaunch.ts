import { spawn } from 'node:child_process';
import { createRequire } from 'node:module';
import { constants } from 'node:os';
import { isatty } from 'node:tty';

// This module runs on Node 20, and must import nothing that needs a later one.

/** Returns the Node that npm installed with Rackwright, or `undefined` on a platform that has none. */
export function findBundledNode(): string | undefined {
  try {
    return createRequire(import.meta.url).resolve(`node-${process.platform}-${process.arch}/bin/node`);
  } catch {
    return undefined;
  }
}

/** Runs this command line again with another Node, and returns its exit code. */
export function relaunch(node: string): Promise<number> {
  // A second interrupt aborts in-flight steps, so each signal must arrive once. A terminal signals its whole process
  // group; without one, the child gets a group of its own and all signals are forwarded.
  const hasTerminal = [0, 1, 2].some((descriptor) => isatty(descriptor));
  const child = spawn(node, process.argv.slice(1), {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    detached: !hasTerminal,
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => (hasTerminal && signal !== 'SIGTERM' ? undefined : child.kill(signal)));
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', (code, signal) => resolve(code ?? 128 + constants.signals[signal ?? 'SIGKILL']));
  });
}
