import { defineFault } from '../../core/fault.ts';
import type { ConfigProblem } from '../document/config-document.ts';

/** The text cannot be parsed as a config. The fault never quotes it. */
export const configUnreadable = defineFault<{ problems: readonly ConfigProblem[] }>('talos/config-unreadable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ problems }) =>
    `Cannot parse the machine config: ${problems.map(({ document, line, message }) => `${document}${line === undefined ? '' : ` (line ${line})`} ${message}`).join('; ')}`,
  state: () => 'Nothing was compared or changed.',
  remedy: () => 'Fix the listed errors in the config.',
});
