import type { Command } from 'commander';

/** Commands that are silent while they wait for something to happen, or that hand the terminal to another process. */
const untilInterrupted = new Set(['serve', 'agent', 'watch', 'demo', 'wizard', 'bundle host']);

/** What the progress line says for a command that names no activity of its own; `undefined` if silence is normal. */
export function defaultActivity(command: Command): string | undefined {
  const words: string[] = [];
  for (let one = command; one.parent !== null; one = one.parent) words.unshift(one.name());
  const { watch, follow } = command.opts<{ watch?: boolean; follow?: boolean }>();
  if (watch === true || follow === true || untilInterrupted.has(words.join(' '))) return undefined;
  return `Running ${words.join(' ')}`;
}
