import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';

/**
 * `check-changed.ts RULES TOOL [FLAG …]` gives a tool the files that have changed since it last passed, and all of them when its rules may
 * have. A wrong import, also one that closes a circle, begins in a file that has changed; what a change means for the lint of other files is
 * found by `npm test`.
 */
const [rules = '', tool = '', ...flags] = process.argv.slice(2);
const passedAt = `dist/.passed-${tool}`;
const since = statSync(passedAt, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const begun = new Date();
// A file that is moved or unpacked keeps its mtime.
const isChanged = (path: string) => statSync(path).ctimeMs >= since;

const changed = [rules, 'layers.mjs', 'tsconfig.json', 'package-lock.json'].some(isChanged)
  ? ['.']
  : globSync('!(dist|node_modules)/**/*.{ts,tsx}').filter(isChanged);
if (changed.length > 0) {
  const { status } = spawnSync(`node_modules/.bin/${tool}`, [...flags, ...changed], { stdio: 'inherit' });
  if (status !== 0) process.exit(1);
}
mkdirSync('dist', { recursive: true });
writeFileSync(passedAt, '');
utimesSync(passedAt, begun, begun);
