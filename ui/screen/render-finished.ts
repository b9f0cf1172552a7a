import type { StampedEvent } from '../../core/event.ts';
import { describeEvent } from '../run/describe-event.ts';
import type { RunView } from '../run/run-view.ts';
import { wrapText } from '../text/fit-text.ts';
import type { Look } from '../text/look.ts';
import { printable } from '../text/printable.ts';
import { renderTimeOfDay } from '../text/timestamp.ts';
import type { Segment } from './screen-row.ts';

/**
 * Returns the lines, wrapped to `width`, that an event adds to the scrollback. Returns none for events that the live
 * area shows. `before` is the view before the event.
 */
export function renderFinished(
  event: StampedEvent,
  before: RunView,
  { width, ...look }: Look & { readonly width: number },
): Segment[] {
  const told = describeEvent(event, before);
  if (told === undefined || told.isPassing) return [];
  const head = `${renderTimeOfDay(event.at)} ${told.word.padEnd(9)}`;
  const lines = told.lines.map((line) => printable(line, look));
  // A plan is already laid out, and its indentation is meaningful.
  const laidOut =
    event.type === 'plan.proposed' ? lines : lines.flatMap((line) => wrapText(line, width, ' '.repeat(head.length)));
  return laidOut.map((line, index) => ({
    text: index === 0 ? head + line.trimStart() : line,
    ...(told.tone === undefined ? {} : { tone: told.tone }),
  }));
}
