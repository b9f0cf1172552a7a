import type { Tone } from '../run/machine-state.ts';

/** The SGR codes that start and end each tone (ECMA-48, 8.3.117). */
const renditions: Readonly<Record<Tone, readonly [number, number]>> = {
  good: [32, 39],
  bad: [31, 39],
  busy: [36, 39],
  quiet: [2, 22],
  loud: [1, 22],
};

/** Wraps the text in its tone's escape sequences. */
export function renderTone(text: string, tone: Tone | undefined): string {
  if (tone === undefined) return text;
  const [begin, end] = renditions[tone];
  return `\u{1b}[${begin}m${text}\u{1b}[${end}m`;
}
