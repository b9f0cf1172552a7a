/** The words of a command line, with what stands in quotes as one; a quote that is not closed reaches to the end. */
export function splitWords(line: string): string[] {
  const words = line.matchAll(/(?:'[^']*(?:'|$)|"[^"]*(?:"|$)|\\.|[^\s'"\\])+/gu);
  return [...words].map(([word]) =>
    word.replaceAll(
      /'([^']*)(?:'|$)|"([^"]*)(?:"|$)|\\(.)/gu,
      (_, single?: string, double?: string, escaped?: string) => single ?? double ?? escaped ?? '',
    ),
  );
}

/** The command line of these words, as a shell would take it. */
export const joinWords = (words: readonly string[]): string =>
  words.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.split("'").join(`'\\''`)}'`)).join(' ');
