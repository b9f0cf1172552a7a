import { isAscii } from './fit-text.ts';

/** ASCII replacements for the characters in Rackwright's own messages. All others become a question mark. */
const asciiOf: Readonly<Record<string, string>> = {
  '…': '...',
  '→': '->',
  '←': '<-',
  '–': '-',
  '—': '-',
  '“': '"',
  '”': '"',
  '‘': "'",
  '’': "'",
  '×': 'x',
  '·': '.',
  '\u{a0}': ' ',
};

/**
 * Makes text safe to print as one terminal line. Disk models, DHCP options and server messages are untrusted, so line
 * breaks become spaces, and control characters and bidirectional marks become question marks.
 */
export function printable(text: string, { isUtf8 }: { readonly isUtf8: boolean }): string {
  if (isAscii(text)) return text;
  const safe = text
    .replaceAll(/\s/gu, ' ')
    .replaceAll(/[\p{Cc}\p{Cs}\p{Co}\p{Cn}\u{200b}-\u{200f}\u{202a}-\u{202e}\u{2060}-\u{206f}\u{feff}]/gu, '?')
    // This variation selector turns a narrow symbol into a wide emoji on some terminals.
    .replaceAll('\u{fe0f}', '');
  if (isUtf8) return safe;
  return safe.replaceAll(/[^ -~]/gu, (character) => asciiOf[character] ?? '?');
}
