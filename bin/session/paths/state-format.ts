import { join } from 'node:path';
import { defineFault } from '../../../core/fault.ts';
import type { Files } from '../../../core/ports.ts';

/** The format of a state directory without a `format` file. A release that changes the format must write that file. */
const supported = '1';

const stateFormatUnknown = defineFault<{ directory: string; format: string }>('bin/state-format-unknown', {
  kind: 'operator',
  exitCode: 4,
  title: ({ directory, format }) =>
    `The state in ${directory} has format ${format}, but this release of Rackwright reads only format ${supported}`,
  state: () => 'Nothing was read or changed.',
  remedy: () => 'Upgrade Rackwright to the release that wrote this state.',
});

/** Refuses a state directory that a newer release has converted. Fault `bin/state-format-unknown`. */
export async function ensureStateFormat(directory: string, files: Pick<Files, 'readText'>): Promise<void> {
  // An unreadable directory is reported by the command that needs a file from it.
  const format = (await files.readText(join(directory, 'format')).catch((): undefined => undefined))?.trim();
  if (format !== undefined && format !== supported) throw stateFormatUnknown({ directory, format });
}
