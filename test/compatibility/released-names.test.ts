import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { listNames } from './list-names.ts';

const released = readFileSync('test/compatibility/released-names.txt', 'utf8').trimEnd().split('\n');
let current: ReadonlySet<string>;

beforeAll(async () => {
  current = new Set(await listNames(process.cwd()));
});

describe('the names of the last release', () => {
  it.each(['command', 'argument', 'flag', 'json', 'event', 'fault', 'id', 'kind', 'metric'])(
    'still exist: every %s',
    (group) => {
      const names = released.filter((name) => name.startsWith(`${group} `));
      expect(names).not.toEqual([]);
      expect(names.filter((name) => !current.has(name))).toEqual([]);
    },
  );
});
