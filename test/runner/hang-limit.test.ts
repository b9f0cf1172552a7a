import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** A number of milliseconds given to a test, a hook, a poll or a child process, and a wait on vitest's one second. */
const ownDeadline =
  /\btimeout(?::| =) \d[\d_]{3,}|^ *\}, \d[\d_]{3,}\);$|vi\.wait(?:For|Until)\((?!.*(?:soon|hangLimit)).*\);$/m;

it('no test has a deadline of its own', () => {
  const files = globSync(['**/*.test.{ts,tsx}', 'test/**/*.ts'], {
    exclude: ['node_modules', 'dist', 'test/bench', '**/.cache'],
  });
  expect(files.length).toBeGreaterThan(100);
  const found = files.flatMap(
    (path) => ownDeadline.exec(readFileSync(path, 'utf8'))?.map((text) => `${path}: ${text}`) ?? [],
  );
  expect(found, 'use hangLimit of test/runner/hang-limit.ts, or no timeout').toEqual([]);
});
