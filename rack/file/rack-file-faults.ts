import { defineFault, type SourceLocation } from '../../core/fault.ts';
import { plural } from '../../core/values/plural.ts';

export const rackFileMissing = defineFault<{ file: string }>('installer/rack-file-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ file }) => `Rack file ${file} not found`,
  state: () => 'Nothing was started.',
  remedy: () =>
    'Pass the path of an existing rack file, or generate one from the machines on a network: rackwright wizard --interface NAME',
});

const rackFileInvalid = defineFault<{ file: string; problems: readonly string[] }>('installer/rack-file-invalid', {
  kind: 'operator',
  exitCode: 4,
  title: ({ file, problems }) =>
    `${file} has ${plural(problems.length, 'problem')}:\n${problems.map((one) => `  ${one}`).join('\n')}`,
  state: () => 'Nothing was started.',
  remedy: () => 'Fix the errors above and run the command again.',
});

/**
 * Builds the `installer/rack-file-invalid` fault. Also used when the hardware contradicts the rack file, such as a
 * selector that matches two disks.
 */
export function invalidRackFileFault(file: string, problems: readonly { place: SourceLocation; message: string }[]) {
  const lines = problems.map(({ place, message }) => {
    const position = [place.file, place.line, place.column].filter((part) => part !== undefined).join(':');
    return `${position}${place.path === '' ? '' : ` ${place.path}`}: ${message}`;
  });
  return rackFileInvalid({ file, problems: lines }, { places: problems.map(({ place }) => place) });
}
