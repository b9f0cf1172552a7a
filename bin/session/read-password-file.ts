import { resolve } from 'node:path';
import { defineFault } from '../../core/fault.ts';
import { fileMissing } from './paths/file-missing.ts';
import type { World } from './world.ts';

const noPassword = defineFault<{ path: string }>('bin/no-password', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `The first line of ${path} is empty`,
  state: () => 'No credentials were stored.',
  remedy: () => 'Put only the password on the first line of the file.',
});

/** Reads a password from a file's first line, since arguments are visible to other users. Throws `bin/no-password`. */
export async function readPasswordFile(path: string, { files, workingDirectory }: World): Promise<string> {
  const text = await files.readText(resolve(workingDirectory, path));
  if (text === undefined) throw fileMissing({ path });
  const [password = ''] = text.split(/\r?\n/);
  if (password === '') throw noPassword({ path });
  return password;
}
