import { plural } from '../../core/values/plural.ts';
import type { StatusRule } from './status-rule.ts';

/** How long a successful restore test counts as current. */
const drillValidDays = 30;

const failed = (chore: 'drill' | 'copy', what: string, command: string): StatusRule => ({
  kind: `backup-${chore}-failed`,
  part: 'backups',
  severity: 'warning',
  find({ backups }, { rackwright }) {
    const why = backups?.failures?.[chore];
    return why === undefined ? [] : [{ says: `${what} failed: ${why}.`, next: rackwright(command) }];
  },
});

/** Status rules for the etcd backups on this computer. */
export const backupRules: readonly StatusRule[] = [
  failed('drill', 'The last restore test', 'drill etcd-restore'),
  failed('copy', 'The last backup upload to the bucket', 'backup etcd'),
  {
    kind: 'backup-late',
    part: 'backups',
    severity: 'warning',
    find({ backups }, { rackwright }) {
      const { everyHours, ageHours } = backups ?? {};
      // Allow two intervals: a backup may be in progress, or waiting for another command to release the rack.
      if (everyHours === undefined || (ageHours ?? Number.POSITIVE_INFINITY) <= 2 * everyHours) return [];
      const since =
        ageHours === undefined ? 'there is none' : `the newest is ${plural(Math.round(ageHours), 'hour')} old`;
      return [
        {
          says: `An etcd backup is scheduled every ${plural(everyHours, 'hour')}, but ${since}.`,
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
        : [{ says: 'There is no etcd backup on this computer.', next: rackwright('backup etcd') }],
  },
  {
    kind: 'backup-untried',
    part: 'backups',
    severity: 'notice',
    find({ backups }, { rackwright }) {
      if (backups?.ageHours === undefined) return [];
      const { drill } = backups;
      if (drill !== undefined && drill.ageDays <= drillValidDays) return [];
      const since = drill === undefined ? '' : ` since ${drill.date}`;
      return [{ says: `No restore test has been run${since}.`, next: rackwright('drill etcd-restore') }];
    },
  },
];
