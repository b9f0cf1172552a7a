import { chooseRenderer, printable } from '../../../ui/index.ts';
import type { World } from '../world.ts';

/** Terminal options for plain output: no colour, no TUI, and UTF-8 if the locale supports it. */
export const plainStyleOf = ({ env }: Pick<World, 'env'>) => chooseRenderer({ isTty: false, noTui: true, env });

/** Prints lines with terminal control characters replaced. */
export function printLines(world: Pick<World, 'out' | 'env'>, lines: readonly string[]): void {
  const style = plainStyleOf(world);
  for (const line of lines) world.out.write(`${printable(line, style)}\n`);
}
