import { readFile } from 'node:fs/promises';

/**
 * Returns a function that emulates Ctrl-C in raw mode: it sends SIGINT to the foreground process group, including this
 * process. `undefined` if this process is in the background or that is unknown, because a background process that reads
 * the terminal is stopped (proc(5), `stat`).
 */
export async function interruptKey(): Promise<(() => void) | undefined> {
  const text = await readFile('/proc/self/stat', 'utf8').catch(() => '');
  return isInForeground(text) ? () => void process.kill(0, 'SIGINT') : undefined;
}

/**
 * Whether a process belongs to its terminal's foreground group. The program name may contain any character, including
 * parentheses.
 */
export function isInForeground(stat: string): boolean {
  const [, , group, , , terminalGroup] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return group !== undefined && group === terminalGroup;
}
