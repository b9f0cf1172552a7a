import { plural } from '../../core/values/plural.ts';
import { isNoResponse, responseOf } from './cluster-facts.ts';
import { aboutMachine, type StatusRule } from './status-rule.ts';

/** Builds the rule for certificates that expire within a range of days. */
const certificateExpiryRule = (
  kind: string,
  severity: StatusRule['severity'],
  { from, to }: { readonly from: number; readonly to: number },
): StatusRule => ({
  kind,
  part: 'certificates',
  severity,
  find: ({ certificates }, { rackwright }) =>
    certificates
      .filter(({ daysLeft }) => from <= daysLeft && daysLeft <= to)
      .map(({ name, daysLeft }) => ({
        subject: name,
        says: `A certificate expires in ${plural(daysLeft, 'day')} (${name}).`,
        next: rackwright('certs'),
      })),
});

/** Status rules for local state: expiring certificates and unfinished work. */
export const localStateRules: readonly StatusRule[] = [
  {
    kind: 'install-unfinished',
    part: 'journal',
    severity: 'critical',
    find: ({ memory }, { rackwright }) =>
      responseOf(memory)?.isInstalling === true
        ? [{ says: 'There is no cluster yet: the install has not bootstrapped etcd.', next: rackwright('up') }]
        : [],
  },
  {
    kind: 'restore-unfinished',
    part: 'journal',
    severity: 'critical',
    find: ({ memory }, { rackwright }) =>
      responseOf(memory)?.isRestoring === true
        ? [
            {
              says: 'An etcd restore is unfinished: Flux and LINSTOR may still be paused.',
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
          subject: name,
          says: `A certificate expired ${plural(-daysLeft, 'day')} ago (${name}).`,
          next: rackwright('certs'),
        })),
  },
  certificateExpiryRule('certificate-ends-now', 'critical', { from: 0, to: 7 }),
  certificateExpiryRule('certificate-ends-soon', 'warning', { from: 8, to: 30 }),
  certificateExpiryRule('certificate-ends', 'notice', { from: 31, to: 60 }),
  {
    kind: 'rotation-unfinished',
    part: 'certificates',
    severity: 'warning',
    find: ({ rotating }, { rackwright }) =>
      rotating === undefined
        ? []
        : [
            {
              says: `The ${rotating} CA rotation is unfinished: old certificates may still be accepted.`,
              next: rackwright(`secrets rotate ${rotating}`),
            },
          ],
  },
  {
    kind: 'keys-refused',
    part: 'certificates',
    severity: 'warning',
    find: ({ keyProblems }, { rackwright }) =>
      keyProblems.map(({ code, title }) => ({ subject: code, says: `${title}.`, next: rackwright('certs') })),
  },
  {
    kind: 'journal-unreadable',
    part: 'journal',
    severity: 'warning',
    find: ({ memory }, { rackwright }) =>
      isNoResponse(memory) ? [{ isUnknown: true, says: `${memory.silence}.`, next: rackwright('journal verify') }] : [],
  },
  {
    kind: 'step-unfinished',
    part: 'journal',
    severity: 'warning',
    find({ memory, machines, workingPid, operation }, { rackwright }) {
      // The running process will finish these steps.
      if (workingPid !== undefined || operation !== undefined) return [];
      return (responseOf(memory)?.unfinished ?? []).map(({ id, command }) => ({
        subject: id,
        machines: machines.map(({ name }) => name).filter((name) => id.split('/').includes(name)),
        says: `Step ${id} started, but its outcome is unknown.`,
        next: command ?? rackwright('journal show', `--step ${id}`),
      }));
    },
  },
  {
    kind: 'runs-paused',
    part: 'journal',
    severity: 'notice',
    find({ memory }, { rackwright }) {
      const reason = responseOf(memory)?.paused;
      return reason === undefined ? [] : [{ says: `Operations are paused: ${reason}.`, next: rackwright('resume') }];
    },
  },
  {
    kind: 'machine-locked',
    part: 'machines',
    severity: 'notice',
    find: ({ memory }, { rackwright }) =>
      [...(responseOf(memory)?.locked ?? [])].map(([name, reason]) => ({
        ...aboutMachine(name),
        says: `${name} is locked against operations: ${reason}.`,
        next: rackwright(`unlock ${name}`),
      })),
  },
  {
    kind: 'work-under-way',
    part: 'journal',
    severity: 'notice',
    find({ workingPid, kubernetes, operation }, { rackwright }) {
      if (workingPid !== undefined)
        return [{ says: `Process ${workingPid} is working on this rack.`, next: rackwright('watch') }];
      if (operation !== undefined)
        return [{ says: `${operation.host} is running ${operation.command}.`, next: rackwright('watch') }];
      const holder = responseOf(kubernetes)?.lockHolder;
      return holder === undefined ? [] : [{ says: `The cluster is locked by ${holder}.` }];
    },
  },
];
