import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';

/**
 * `check-changed.ts RULES TOOL [FLAG …]` runs a tool on the files that changed since it last passed, or on all files
 * when its rules changed. A forbidden import or a cycle always starts in a changed file. Lint findings that a change
 * causes in other files are left to `npm test`.
 */
const [rules = '', tool = '', ...flags] = process.argv.slice(2);
const passedAt = `dist/.passed-${tool}`;
const since = statSync(passedAt, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const startedAt = new Date();
// ctime, because a moved or unpacked file keeps its mtime.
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
utimesSync(passedAt, startedAt, startedAt);
