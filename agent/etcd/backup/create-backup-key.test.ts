import { expect, it } from 'vitest';
import type { TalosLogin } from '../../../talos/index.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { createBackupKey } from './create-backup-key.ts';

it.each([
  ['creates a key for a talosconfig that has not been read yet', {} as TalosLogin, true],
  ['creates no key without a talosconfig', undefined, false],
])('%s', async (_title, stored, isCreated) => {
  const files = new MemoryFiles();
  let login: TalosLogin | undefined;
  await createBackupKey({ keys: async () => void (login = stored), login: () => login }, '/state/age.key', files);
  expect((await files.readText('/state/age.key')) !== undefined).toBe(isCreated);
});
