import { readFile } from 'node:fs/promises';

/**
 * What Ctrl-C does while the terminal makes no signal of it: a signal to everybody who has the terminal now, this process included.
 * `undefined` where this process is in the background, or nobody can tell: whoever reads a terminal from there is stopped (proc(5), `stat`).
 */
export async function interruptKey(): Promise<(() => void) | undefined> {
  const text = await readFile('/proc/self/stat', 'utf8').catch(() => '');
  return isInForeground(text) ? () => void process.kill(0, 'SIGINT') : undefined;
}

/** Whether the group of a process is the one that has its terminal. The name of the program may have anything in it, also brackets. */
export function isInForeground(stat: string): boolean {
  const [, , group, , , terminalGroup] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return group !== undefined && group === terminalGroup;
}
