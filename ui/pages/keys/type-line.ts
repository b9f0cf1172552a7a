import { allPages } from '../all-pages.ts';
import { goTo, type InputLine, type Navigation } from '../navigation.ts';
import type { RackFacts } from '../rack-facts.ts';
import type { KeyPress, KeyResult } from './key-press.ts';
import { splitWords } from './split-words.ts';

/** Handles a key on the input line. A filter applies on every key; a command runs on Enter. */
export function typeKey(browser: Navigation, typing: InputLine, key: KeyPress, facts: RackFacts): KeyResult {
  const { typing: _, ...after } = browser;
  const { what, text } = typing;
  const change = (to: string): KeyResult => ({
    browser: {
      ...browser,
      typing: { ...typing, text: to },
      ...(what === 'filter' ? { place: { ...browser.place, filter: to } } : {}),
    },
  });
  if ('text' in key) return change(text + key.text);
  if (key.name === 'backspace') return change(Array.from(text).slice(0, -1).join(''));
  if (key.name === 'escape')
    return { browser: what === 'filter' ? { ...after, place: { ...after.place, filter: '' } } : after };
  if (key.name !== 'enter') return { browser };
  if (typing.what !== 'reason') return what === 'filter' ? { browser: after } : command(after, text, facts);
  return text.trim() === '' ? { browser } : { browser: after, deed: { kind: 'run', words: withReason(typing) } };
}

/** Returns the full command with the reason typed so far. */
export const withReason = ({ words, text }: Extract<InputLine, { what: 'reason' }>): readonly string[] =>
  words.with(-1, `${words.at(-1) ?? ''}${text.trim()}`);

/**
 * Handles a `:` command. A page name such as `:storage` opens that page; anything else runs as a Rackwright command.
 */
function command(browser: Navigation, line: string, { isReadOnly }: RackFacts): KeyResult {
  const [first = '', ...rest] = splitWords(line);
  if (first === '') return { browser };
  if (first === 'q' || first === 'quit') return { browser, deed: { kind: 'leave' } };
  const page = allPages.find(({ name, key }) => key !== undefined && name === first && rest.length === 0);
  if (page !== undefined) return { browser: goTo(browser, { page: page.name }) };
  if (isReadOnly) return { browser: { ...browser, word: 'Not available in read-only mode.' } };
  return { browser, deed: { kind: 'run', words: first === 'rackwright' ? rest : [first, ...rest] } };
}
