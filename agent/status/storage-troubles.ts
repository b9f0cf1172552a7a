import { isSilent, told } from './cluster-facts.ts';
import type { TroubleKind } from './trouble-kind.ts';

/** What can be wrong with volumes, in one line: `storage status` has each. */
export const storageTroubles: readonly TroubleKind[] = [
  {
    kind: 'storage-silent',
    part: 'storage',
    severity: 'warning',
    find({ storage }, { kubectl }) {
      if (storage === undefined || (!isSilent(storage) && storage.length > 0)) return [];
      const why = isSilent(storage) ? storage.silence : 'it knows no node';
      return [{ says: `LINSTOR says nothing of the volumes: ${why}.`, next: kubectl('get linstorclusters') }];
    },
  },
  {
    kind: 'storage-unwell',
    part: 'storage',
    severity: 'warning',
    find({ storage }, { rackwright }) {
      const [first, ...more] = new Set(
        (told(storage) ?? []).flatMap(({ kind, name, troubles }) =>
          troubles.map((trouble) => `The ${kind} ${name}: ${trouble}`),
        ),
      );
      if (first === undefined) return [];
      return [
        {
          says: `${first}${more.length === 0 ? '' : `; and ${more.length} more`}.`,
          next: rackwright('storage status'),
        },
      ];
    },
  },
];
