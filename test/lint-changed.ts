import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';

/**
 * Lints the files that have changed since this last passed, and all of them when the rules may have. To lint with types is to check them
 * all anew, which takes longer than every other check together. What a change means for the lint of other files is found by `npm test`.
 */
const passedAt = 'dist/.linted';
const since = statSync(passedAt, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const begun = new Date();
// A file that is moved or unpacked keeps its mtime.
const isChanged = (path: string) => statSync(path).ctimeMs >= since;

const changed = ['.oxlintrc.json', 'tsconfig.json', 'package-lock.json'].some(isChanged)
  ? ['.']
  : globSync('!(dist|node_modules)/**/*.{ts,tsx}').filter(isChanged);
if (changed.length > 0) {
  const { status } = spawnSync('node_modules/.bin/oxlint', ['--no-error-on-unmatched-pattern', ...changed], {
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(1);
}
mkdirSync('dist', { recursive: true });
writeFileSync(passedAt, '');
utimesSync(passedAt, begun, begun);
