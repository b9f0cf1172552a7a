import type { StampedEvent } from '../../core/event.ts';
import { describeEvent } from '../run/describe-event.ts';
import type { RunView } from '../run/run-view.ts';
import { printable } from '../text/printable.ts';
import { renderInstant } from '../text/timestamp.ts';

const wordWidth = 9;

/**
 * Renders an event as a line with a UTC timestamp and no trailing newline, or `undefined` if it is not shown. `before`
 * is the view before the event. Faults and plans span several lines. Output is never wrapped or coloured, so that it
 * can be searched and copied.
 */
export function renderPlain(
  event: StampedEvent,
  before: RunView,
  style: { readonly isUtf8: boolean },
): string | undefined {
  const described = describeEvent(event, before);
  if (described === undefined) return undefined;
  const [first, ...more] = described.lines;
  const head = renderPlainLine(event.at, described.word, first, style);
  const indent = event.type === 'plan.proposed' ? '' : '    ';
  return [head, ...more.map((line) => (indent + printable(line, style)).trimEnd())].join('\n');
}

/** Renders one line: timestamp, label and text. */
export const renderPlainLine = (at: string, word: string, text: string, style: { readonly isUtf8: boolean }): string =>
  `${renderInstant(at)} ${word.padEnd(wordWidth)}${printable(text, style)}`;
