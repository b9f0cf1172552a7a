import { defineFault } from '../../core/fault.ts';

/** A problem and where it comes from: `--set size`, `name`, or a rack file key. */
export interface InstanceProblem {
  readonly at: string;
  readonly message: string;
}

export const invalidInstance = defineFault<{ what: string; problems: readonly InstanceProblem[] }>(
  'cluster/order-unfit',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ what, problems }) =>
      `Cannot create ${what}:\n${problems.map(({ at, message }) => `  ${at}: ${message}`).join('\n')}`,
    state: () => 'Nothing was written.',
    remedy: () => 'Fix the errors above. `rackwright service list` shows all values.',
  },
);

/** Returns a problem unless the input is valid. */
export const problemUnless = (isValid: boolean, at: string, message: () => string): readonly InstanceProblem[] =>
  isValid ? [] : [{ at, message: message() }];
