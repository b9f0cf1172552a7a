import { defineFault } from '../../../core/fault.ts';

/** A file named on the command line does not exist. */
export const fileMissing = defineFault<{ path: string }>('bin/file-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `File ${path} not found`,
  state: () => 'Nothing was started.',
  remedy: () => 'Check the path and retry.',
});
