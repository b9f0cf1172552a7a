import { isSilent, told } from './cluster-facts.ts';
import type { TroubleKind } from './trouble-kind.ts';

/** Certificates that have so many days left. */
const certificateEnding = (
  kind: string,
  severity: TroubleKind['severity'],
  { from, to }: { readonly from: number; readonly to: number },
): TroubleKind => ({
  kind,
  part: 'certificates',
  severity,
  find: ({ certificates }, { rackwright }) =>
    certificates
      .filter(({ daysLeft }) => from <= daysLeft && daysLeft <= to)
      .map(({ name, daysLeft }) => ({
        says: `A certificate ends in ${daysLeft} days (${name}).`,
        next: rackwright('certs'),
      })),
});

/** What can be wrong on this computer: keys that end, and work that was left half done. */
export const upkeepTroubles: readonly TroubleKind[] = [
  {
    kind: 'install-unfinished',
    part: 'journal',
    severity: 'critical',
    find: ({ memory }, { rackwright }) =>
      told(memory)?.isInstalling === true
        ? [{ says: 'There is no cluster yet: its install has not come to etcd.', next: rackwright('up') }]
        : [],
  },
  {
    kind: 'restore-unfinished',
    part: 'journal',
    severity: 'critical',
    find: ({ memory }, { rackwright }) =>
      told(memory)?.isRestoring === true
        ? [
            {
              says: 'A restore of etcd is not finished: Flux and LINSTOR may be held still.',
              next: rackwright('recover'),
            },
          ]
        : [],
  },
  {
    kind: 'certificate-expired',
    part: 'certificates',
    severity: 'critical',
    find: ({ certificates }, { rackwright }) =>
      certificates
        .filter(({ verdict }) => verdict === 'expired')
        .map(({ name, daysLeft }) => ({
          says: `A certificate ended ${-daysLeft} days ago (${name}).`,
          next: rackwright('certs'),
        })),
  },
  certificateEnding('certificate-ends-now', 'critical', { from: 0, to: 7 }),
  certificateEnding('certificate-ends-soon', 'warning', { from: 8, to: 30 }),
  certificateEnding('certificate-ends', 'notice', { from: 31, to: 60 }),
  {
    kind: 'rotation-unfinished',
    part: 'certificates',
    severity: 'warning',
    find: ({ rotating }, { rackwright }) =>
      rotating === undefined
        ? []
        : [
            {
              says: `The rotation of the ${rotating} CA is not finished: old keys may still get in.`,
              next: rackwright(`secrets rotate ${rotating}`),
            },
          ],
  },
  {
    kind: 'keys-refused',
    part: 'certificates',
    severity: 'warning',
    find: ({ keyProblems }, { rackwright }) =>
      keyProblems.map(({ title }) => ({ says: `${title}.`, next: rackwright('certs') })),
  },
  {
    kind: 'journal-unreadable',
    part: 'journal',
    severity: 'warning',
    find: ({ memory }, { rackwright }) =>
      isSilent(memory) ? [{ says: `${memory.silence}.`, next: rackwright('journal verify') }] : [],
  },
  {
    kind: 'step-unfinished',
    part: 'journal',
    severity: 'warning',
    find({ memory, workingPid }, { rackwright }) {
      // Whoever is at work now is about to finish them.
      if (workingPid !== undefined) return [];
      return (told(memory)?.unfinished ?? []).map(({ id, command }) => ({
        says: `The step ${id} was begun, and nobody has seen how it ended.`,
        next: command ?? rackwright('journal show', `--step ${id}`),
      }));
    },
  },
  {
    kind: 'runs-paused',
    part: 'journal',
    severity: 'notice',
    find({ memory }, { rackwright }) {
      const reason = told(memory)?.paused;
      return reason === undefined ? [] : [{ says: `Runs begin nothing new: ${reason}.`, next: rackwright('resume') }];
    },
  },
  {
    kind: 'machine-locked',
    part: 'machines',
    severity: 'notice',
    find: ({ memory }, { rackwright }) =>
      [...(told(memory)?.locked ?? [])].map(([name, reason]) => ({
        says: `No operation touches ${name}: ${reason}.`,
        next: rackwright(`unlock ${name}`),
      })),
  },
  {
    kind: 'work-under-way',
    part: 'journal',
    severity: 'notice',
    find: ({ workingPid }, { rackwright }) =>
      workingPid === undefined
        ? []
        : [{ says: `Process ${workingPid} is at work on this rack.`, next: rackwright('watch') }],
  },
];
