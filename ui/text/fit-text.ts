import { eastAsianWidth } from 'get-east-asian-width';

/** Columns of one code point (Unicode annex 11): an accent has none of its own. */
const widthOf = (character: string): number =>
  /\p{Mn}/u.test(character) ? 0 : eastAsianWidth(character.codePointAt(0) ?? 0);

/** How many columns of a terminal a text takes. */
export function lengthOf(text: string): number {
  if (isAscii(text)) return text.length;
  let length = 0;
  for (const character of text) length += character <= '~' ? 1 : widthOf(character);
  return length;
}

/** Nearly every text is, and a frame measures ten thousand. */
export const isAscii = (text: string): boolean => !/[^ -~]/.test(text);

/** As much of its beginning as has room, and never half of a character. */
function headOf(text: string, width: number): string {
  let [end, left] = [0, width];
  for (const character of text) {
    left -= character <= '~' ? 1 : widthOf(character);
    if (left < 0) break;
    end += character.length;
  }
  return text.slice(0, end);
}

/** The text cut to the width, with an ellipsis where something is missing. */
export function cutText(text: string, width: number, { isUtf8 }: { readonly isUtf8: boolean }): string {
  if (lengthOf(text) <= width) return text;
  const ellipsis = isUtf8 ? '…' : '...';
  return headOf(headOf(text, width - ellipsis.length) + ellipsis, width);
}

/** The text as a cell of a table: exactly this wide, cut or padded. */
export function fitText(text: string, width: number, look: { readonly isUtf8: boolean }): string {
  const cut = cutText(text, width, look);
  return cut + ' '.repeat(Math.max(0, width - lengthOf(cut)));
}

/** Lines no wider than `width`, broken at spaces, else in the middle of a word that has no room on a line. */
export function wrapText(text: string, width: number, indent = ''): string[] {
  const room = Math.max(1, width - indent.length);
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ').filter((part) => part !== '')) {
    const joined = line === '' ? word : `${line} ${word}`;
    if (lengthOf(joined) <= room) {
      line = joined;
      continue;
    }
    if (line !== '') lines.push(line);
    line = word;
    while (lengthOf(line) > room) {
      // A wide character goes on a line of one column all the same.
      const head = headOf(line, room) || headOf(line, 2);
      lines.push(head);
      line = line.slice(head.length);
    }
  }
  if (line !== '' || lines.length === 0) lines.push(line);
  return lines.map((each) => indent + each);
}
