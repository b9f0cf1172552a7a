import type { StatusLine } from '../../core/status-line.ts';
import type { MachineDifferences } from '../status/drift/difference.ts';

/** Formats config drift as status lines, one per machine. Unreachable machines are reported elsewhere. */
export const driftLines = (machines: readonly MachineDifferences[], next: string): readonly StatusLine[] =>
  machines
    .filter(({ differences }) => differences.length > 0)
    .map(({ name, differences }) => ({
      ...{ severity: 'warning', part: 'machines', kind: 'machine-differs', next },
      says: `${name} has drifted from the rack file: ${differences.map(({ what }) => what).join(', ')}.`,
    }));
