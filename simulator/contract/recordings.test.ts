import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = new URL('../..', import.meta.url).pathname;
const recordings = join(root, 'test/recorded');
/** Folders whose tests and fixtures may use the recordings. */
const readers = ['simulator', 'test/recorded', 'rack', 'talos', 'installer', 'agent', 'node-agent'];

const filesIn = async (directory: string) =>
  (await readdir(directory, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));

it('has no unused recording', async () => {
  const sources = (await Promise.all(readers.map((room) => filesIn(join(root, room)))))
    .flat()
    .filter((path) => path.endsWith('.ts') && !path.includes('/gen/'));
  const text = (await Promise.all(sources.map((path) => readFile(path, 'utf8')))).join('\n');
  const names = (await filesIn(recordings)).map((path) => path.slice(recordings.length + 1));
  const unread = names.filter((name) => {
    const stem =
      name
        .split('/')
        .at(-1)
        ?.replace(/\.\w+$/, '') ?? '';
    return stem !== 'README' && !new RegExp(`['/]${stem}(\\.\\w+)?'`).test(text);
  });
  expect(unread).toEqual([]);
});
