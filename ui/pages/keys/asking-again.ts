import { splitWords } from './split-words.ts';

/** Answers that were given beforehand, and wishes for another face than the screen. */
const alone = /^(-[yqv]+|--yes|--quiet|--verbose|--no-tui|-o.+|--(confirm|output|retry)=.*)$/;
const withValue = /^(--confirm|--retry|--output|-o)$/;

/**
 * What comes behind `rackwright` in a command line that somebody else has typed, so that it shows its plan and asks: his yes, the names
 * that he has confirmed and what he has allowed to be repeated were for his run. `undefined` for the line of another program.
 */
export function askingAgain(line: string): readonly string[] | undefined {
  const [program, ...words] = splitWords(line);
  if (program !== 'rackwright') return undefined;
  return words.filter((word, at) => !alone.test(word) && !withValue.test(word) && !withValue.test(words[at - 1] ?? ''));
}
