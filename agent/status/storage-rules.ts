import { isNoResponse, responseOf } from './cluster-facts.ts';
import type { StatusRule } from './status-rule.ts';

/** Status rules for storage, condensed to one line. `storage status` has the details. */
export const storageRules: readonly StatusRule[] = [
  {
    kind: 'storage-silent',
    part: 'storage',
    severity: 'warning',
    find({ storage }, { kubectl }) {
      if (storage === undefined || (!isNoResponse(storage) && storage.length > 0)) return [];
      const why = isNoResponse(storage) ? storage.silence : 'it lists no nodes';
      return [
        {
          isUnknown: true,
          says: `Cannot read volume status from LINSTOR: ${why}.`,
          next: kubectl('get linstorclusters'),
        },
      ];
    },
  },
  {
    kind: 'storage-unwell',
    part: 'storage',
    severity: 'warning',
    find({ storage }, { rackwright }) {
      const [first, ...more] = new Set(
        (responseOf(storage) ?? []).flatMap(({ kind, name, troubles }) =>
          troubles.map((problem) => `LINSTOR ${kind} ${name}: ${problem}`),
        ),
      );
      if (first === undefined) return [];
      const affected = (responseOf(storage) ?? []).filter(({ troubles }) => troubles.length > 0);
      return [
        {
          machines: [...new Set(affected.map(({ node }) => node))],
          says: `${first}${more.length === 0 ? '' : `; and ${more.length} more`}.`,
          next: rackwright('storage status'),
        },
      ];
    },
  },
];
