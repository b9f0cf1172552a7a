import { defineFault } from '../../../core/fault.ts';

export const noDataDisks = defineFault<{ rack: string }>('agent/no-data-disks', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `No installed machine of ${rack} has data disks`,
  state: () => 'Nothing was started.',
  remedy: () => 'Select data disks in the rack file, under storage of a machine or its class.',
});

interface DiskFaultDetails {
  readonly name: string;
  readonly reasons: readonly string[];
}

export const disksInUse = defineFault<DiskFaultDetails>('agent/disks-in-use', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `Cannot wipe the data disks of ${name}: ${reasons.join('; ')}`,
  state: ({ name }) => `Nothing was written on ${name}.`,
  remedy: () => 'Stop whatever uses them, or select other disks under storage. Then run the same command again.',
});

export const unapprovedDiskContents = defineFault<DiskFaultDetails>('agent/disks-hold-more', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) =>
    `The disks of ${name} hold data that was not in the approved plan: ${reasons.join('; ')}`,
  state: ({ name }) => `Nothing was written on ${name}.`,
  remedy: () => 'Run the same command again to review and confirm the current contents.',
});

export const disksNotWiped = defineFault<DiskFaultDetails>('agent/disks-not-emptied', {
  kind: 'operator',
  title: ({ name, reasons }) => `The data disks of ${name} are still not empty: ${reasons.join('; ')}`,
  state: () => 'Volume groups or arrays on them may be partly removed. No other disk was written.',
  remedy: () => 'Fix the problems above and run the same command again; it wipes what is left.',
});
