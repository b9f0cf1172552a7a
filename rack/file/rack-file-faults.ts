import { defineFault } from '../../core/fault.ts';
import { plural } from '../../core/values/plural.ts';

export const rackFileMissing = defineFault<{ file: string }>('installer/rack-file-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ file }) => `Rack file ${file} not found`,
  state: () => 'Nothing was started.',
  remedy: () =>
    'Pass the path of an existing rack file, or generate one from the machines on a network: rackwright wizard --interface NAME',
});

export const rackFileInvalid = defineFault<{ file: string; problems: readonly string[] }>(
  'installer/rack-file-invalid',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ file, problems }) =>
      `${file} has ${plural(problems.length, 'problem')}:\n${problems.map((one) => `  ${one}`).join('\n')}`,
    state: () => 'Nothing was started.',
    remedy: () => 'Fix the errors above and run the command again.',
  },
);
