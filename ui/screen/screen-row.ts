import type { Tone } from '../run/machine-state.ts';
import { cutText, lengthOf } from '../text/fit-text.ts';

/** A part of a row with one style. */
export interface Segment {
  readonly text: string;
  readonly tone?: Tone;
}

/** One row of the live area, no wider than the screen. */
export type Row = readonly Segment[];

/** Truncates a row to the width, with an ellipsis. */
export function cutRow(row: Row, width: number, style: { readonly isUtf8: boolean }): Row {
  const cut: Segment[] = [];
  let availableWidth = width;
  for (const segment of row) {
    const text = cutText(segment.text, availableWidth, style);
    if (text !== '') cut.push({ ...segment, text });
    availableWidth -= lengthOf(text);
    if (text !== segment.text) break;
  }
  return cut;
}

/** Merges adjacent segments of the same tone, because each segment adds rendering cost. */
export function joinSegments(row: Row): Row {
  const joined: Segment[] = [];
  for (const segment of row) {
    const before = joined.at(-1);
    if (before === undefined || before.tone !== segment.tone) joined.push(segment);
    else joined[joined.length - 1] = { ...before, text: before.text + segment.text };
  }
  return joined;
}
