import type { TroubleKind } from './trouble-kind.ts';

/** A drill says something of the backups of today for so long. */
const drillHoldsDays = 30;

const failed = (chore: 'drill' | 'copy', what: string, command: string): TroubleKind => ({
  kind: `backup-${chore}-failed`,
  part: 'backups',
  severity: 'warning',
  find({ backups }, { rackwright }) {
    const why = backups?.failures?.[chore];
    return why === undefined ? [] : [{ says: `${what} has failed: ${why}.`, next: rackwright(command) }];
  },
});

/** What can be wrong with the backups of etcd on this computer. */
export const backupTroubles: readonly TroubleKind[] = [
  failed('drill', 'The last drill of a restore', 'drill etcd-restore'),
  failed('copy', 'The last copy of a backup into the bucket', 'backup etcd'),
  {
    kind: 'backup-late',
    part: 'backups',
    severity: 'warning',
    find({ backups }, { rackwright }) {
      const { everyHours, ageHours } = backups ?? {};
      // One may be under way, or wait until somebody is done with the rack.
      if (everyHours === undefined || (ageHours ?? Number.POSITIVE_INFINITY) <= 2 * everyHours) return [];
      const since = ageHours === undefined ? 'there is none' : `the newest one is ${Math.round(ageHours)} hours old`;
      return [
        {
          says: `The rack file wants a backup of etcd every ${everyHours} hours, and ${since}.`,
          next: rackwright('backup etcd'),
        },
      ];
    },
  },
  {
    kind: 'backup-missing',
    part: 'backups',
    severity: 'notice',
    find: ({ backups }, { rackwright }) =>
      backups === undefined || backups.everyHours !== undefined || backups.ageHours !== undefined
        ? []
        : [{ says: 'There is no backup of etcd on this computer.', next: rackwright('backup etcd') }],
  },
  {
    kind: 'backup-untried',
    part: 'backups',
    severity: 'notice',
    find({ backups }, { rackwright }) {
      if (backups?.ageHours === undefined) return [];
      const { drill } = backups;
      if (drill !== undefined && drill.ageDays <= drillHoldsDays) return [];
      const since = drill === undefined ? '' : ` since ${drill.date}`;
      return [{ says: `No backup was tried${since}.`, next: rackwright('drill etcd-restore') }];
    },
  },
];
