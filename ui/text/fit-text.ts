import { eastAsianWidth } from 'get-east-asian-width';

/** Returns the width of a code point (Unicode annex 11). A combining mark has none. */
const widthOf = (character: string): number =>
  /\p{Mn}/u.test(character) ? 0 : eastAsianWidth(character.codePointAt(0) ?? 0);

/** Returns the width of a text in terminal columns. */
export function lengthOf(text: string): number {
  if (isAscii(text)) return text.length;
  let length = 0;
  for (const character of text) length += character <= '~' ? 1 : widthOf(character);
  return length;
}

/** A fast path: nearly all text is ASCII, and a frame measures ten thousand strings. */
export const isAscii = (text: string): boolean => !/[^ -~]/.test(text);

/** Returns the longest prefix that fits, without splitting a character. */
function headOf(text: string, width: number): string {
  let [end, left] = [0, width];
  for (const character of text) {
    left -= character <= '~' ? 1 : widthOf(character);
    if (left < 0) break;
    end += character.length;
  }
  return text.slice(0, end);
}

/** Truncates the text to the width, with an ellipsis. */
export function cutText(text: string, width: number, { isUtf8 }: { readonly isUtf8: boolean }): string {
  if (lengthOf(text) <= width) return text;
  const ellipsis = isUtf8 ? '…' : '...';
  return headOf(headOf(text, width - ellipsis.length) + ellipsis, width);
}

/** Truncates or pads the text to exactly this width. */
export function fitText(text: string, width: number, style: { readonly isUtf8: boolean }): string {
  const cut = cutText(text, width, style);
  return cut + ' '.repeat(Math.max(0, width - lengthOf(cut)));
}

/** Wraps text to `width` at spaces. A word longer than a line is broken. */
export function wrapText(text: string, width: number, indent = ''): string[] {
  const availableWidth = Math.max(1, width - indent.length);
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ').filter((part) => part !== '')) {
    const joined = line === '' ? word : `${line} ${word}`;
    if (lengthOf(joined) <= availableWidth) {
      line = joined;
      continue;
    }
    if (line !== '') lines.push(line);
    line = word;
    while (lengthOf(line) > availableWidth) {
      // Emit a wide character even if the line has only one column.
      const head = headOf(line, availableWidth) || headOf(line, 2);
      lines.push(head);
      line = line.slice(head.length);
    }
  }
  if (line !== '' || lines.length === 0) lines.push(line);
  return lines.map((each) => indent + each);
}
