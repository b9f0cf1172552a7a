import { splitWords } from './split-words.ts';

/** Flags that pre-approve a plan or select another renderer than the TUI. */
const alone = /^(-[yqv]+|--yes|--quiet|--verbose|--no-tui|-o.+|--(confirm|output|retry)=.*)$/;
const withValue = /^(--confirm|--retry|--output|-o)$/;

/**
 * Returns the arguments of an earlier command without `--yes`, `--confirm`, `--retry` and output flags, so that it
 * shows its plan and prompts again: those approvals were for the earlier run only. Returns `undefined` for another
 * program's command.
 */
export function stripApprovals(line: string): readonly string[] | undefined {
  const [program, ...words] = splitWords(line);
  if (program !== 'rackwright') return undefined;
  return words.filter((word, at) => !alone.test(word) && !withValue.test(word) && !withValue.test(words[at - 1] ?? ''));
}
