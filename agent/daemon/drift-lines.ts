import type { StatusLine } from '../../core/status-line.ts';
import type { MachineDifferences } from '../status/drift/difference.ts';
import { aboutMachine } from '../status/status-rule.ts';

/**
 * Formats config drift as status lines, one per machine. A machine that could not be compared keeps its line from
 * `before`; that it is unreachable is reported elsewhere.
 */
export const driftLines = (
  machines: readonly MachineDifferences[],
  next: string,
  before: readonly StatusLine[],
): readonly StatusLine[] =>
  machines.flatMap(({ name, takes, differences }): readonly StatusLine[] => {
    if (takes === 'unknown') return before.filter(({ subject }) => subject === name);
    if (differences.length === 0) return [];
    const message = `${name} has drifted from the rack file: ${differences.map(({ what }) => what).join(', ')}.`;
    return [
      { severity: 'warning', part: 'machines', kind: 'machine-differs', ...aboutMachine(name), says: message, next },
    ];
  });
