import type { StampedEvent } from '../../core/event.ts';
import { describeEvent } from '../run/describe-event.ts';
import { isDetail } from '../run/is-detail.ts';
import type { RunView } from '../run/run-view.ts';
import { wrapText } from '../text/fit-text.ts';
import { printable } from '../text/printable.ts';
import type { TerminalStyle } from '../text/terminal-style.ts';
import { renderTimeOfDay } from '../text/timestamp.ts';
import type { Segment } from './screen-row.ts';

/**
 * Returns the lines, wrapped to `width`, that an event adds to the scrollback. Returns none for events that the live
 * area shows. `before` is the view before the event.
 */
export function renderFinished(
  event: StampedEvent,
  before: RunView,
  { width, ...style }: TerminalStyle & { readonly width: number },
): Segment[] {
  const described = describeEvent(event, before);
  if (described === undefined || described.isPassing || isDetail(event, before)) return [];
  const head = `${renderTimeOfDay(event.at)} ${described.word.padEnd(9)}`;
  const lines = described.lines.map((line) => printable(line, style));
  // A plan is already laid out, and its indentation is meaningful.
  const laidOut =
    event.type === 'plan.proposed' ? lines : lines.flatMap((line) => wrapText(line, width, ' '.repeat(head.length)));
  return laidOut.map((line, index) => ({
    text: index === 0 ? head + line.trimStart() : line,
    ...(described.tone === undefined ? {} : { tone: described.tone }),
  }));
}
