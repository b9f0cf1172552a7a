import { defineFault } from '../../core/fault.ts';

const untouched = () => 'Nothing was started.';
const createNewPlan = () => 'Create a new plan: rackwright plan install RACK.yaml';

/** The digest in a plan of 0.1.0 also covers the patches that Rackwright derives from the rack file. */
export const legacyPlanNote = ', or this release reads it differently from the earlier one that wrote the plan';

export const planMissing = defineFault<{ path: string }>('installer/plan-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `The plan file ${path} does not exist`,
  state: untouched,
  remedy: createNewPlan,
});

export const planUnreadable = defineFault<{ path: string; why: string }>('installer/plan-unreadable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, why }) => `${path} is not a valid plan file: ${why}`,
  state: untouched,
  remedy: createNewPlan,
});

export const planVersionUnknown = defineFault<{ path: string; version: string; known: string }>(
  'installer/plan-version-unknown',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ path, version, known }) =>
      `${path} has the apiVersion ${version}; this version of Rackwright supports ${known}`,
    state: untouched,
    remedy: () => 'Apply it with the release that wrote it, or create a new plan with this one.',
  },
);

export const planEdited = defineFault<{ path: string }>('installer/plan-edited', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `${path} was modified: its content does not match its digest`,
  state: untouched,
  remedy: () => 'Do not edit a plan file. Change the rack file and create a new plan.',
});

export const planOfOtherRack = defineFault<{ path: string; rack: string; other: string }>(
  'installer/plan-of-other-rack',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ path, rack, other }) =>
      `${path} is a plan for the rack ${rack}, but its rack file now describes ${other}`,
    state: untouched,
    remedy: createNewPlan,
  },
);

export const rackFileChanged = defineFault<{ path: string; rackFile: string; isLegacy: boolean }>(
  'installer/rack-file-changed',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ path, rackFile, isLegacy }) =>
      `${rackFile} has changed since ${path} was created${isLegacy ? legacyPlanNote : ''}`,
    state: untouched,
    remedy: createNewPlan,
  },
);

export const factsChanged = defineFault<{ path: string; changes: readonly string[] }>('installer/facts-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path, changes }) => `The machines have changed since ${path} was created: ${changes.join('; ')}`,
  state: () => 'No disk was written.',
  remedy: () => 'Check that these changes are expected, then create a new plan: rackwright plan install RACK.yaml',
});
