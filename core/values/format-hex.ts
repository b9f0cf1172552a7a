/**
 * Formats bytes as lower-case hex. In `layout`, a number is a byte index and a string is a one-character separator.
 * This runs for every packet while a rack powers on, so it builds one flat string: a concatenated one would be copied
 * before each lookup.
 */
export function formatHex(bytes: Uint8Array, layout: readonly (number | string)[]): string {
  const codes: number[] = [];
  for (const place of layout) {
    if (typeof place === 'string') {
      codes.push(place.charCodeAt(0));
    } else {
      const octet = bytes[place] ?? 0;
      codes.push(hexDigit(octet >> 4), hexDigit(octet & 15));
    }
  }
  return String.fromCharCode(...codes);
}

const hexDigit = (value: number): number => (value < 10 ? zero : letterA - 10) + value;
const zero = 0x30;
const letterA = 0x61;
