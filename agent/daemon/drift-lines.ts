import type { StatusLine } from '../../core/status-line.ts';
import type { MachineDifferences } from '../status/drift/difference.ts';

/** Machines that run otherwise than the rack file wants, as lines of a status. Who could not be asked is told elsewhere. */
export const driftLines = (machines: readonly MachineDifferences[], next: string): readonly StatusLine[] =>
  machines
    .filter(({ differences }) => differences.length > 0)
    .map(({ name, differences }) => ({
      ...{ severity: 'warning', part: 'machines', kind: 'machine-differs', next },
      says: `${name} runs otherwise than the rack file wants: ${differences.map(({ what }) => what).join(', ')}.`,
    }));
