/** Splits a command line into words, honouring quotes. An unclosed quote extends to the end. */
export function splitWords(line: string): string[] {
  const words = line.matchAll(/(?:'[^']*(?:'|$)|"[^"]*(?:"|$)|\\.|[^\s'"\\])+/gu);
  return [...words].map(([word]) =>
    word.replaceAll(
      /'([^']*)(?:'|$)|"([^"]*)(?:"|$)|\\(.)/gu,
      (_, single?: string, double?: string, escaped?: string) => single ?? double ?? escaped ?? '',
    ),
  );
}

/** Joins words into a shell-quoted command line. */
export const joinWords = (words: readonly string[]): string =>
  words.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.split("'").join(`'\\''`)}'`)).join(' ');
