/** A tool of node_modules/.bin with its arguments. Each counts as one test. */
export type Check = readonly string[];

const layerRules = '.dependency-cruiser.mjs';
const format: Check = ['biome', 'ci', '--colors=off', '.'];
/** Type-checks the source, not the tests, and writes dist/. */
export const build: Check = ['tsc', '--project', 'tsconfig.build.json'];
/** Compiles, without type checks, the helper programs that some suites start from dist/test. */
export const buildTestPrograms: Check = ['tsc', '--project', 'tsconfig.programs.json'];

const onChanged = (rules: string, ...command: string[]): Check => [
  'node',
  'test/runner/check-changed.ts',
  rules,
  ...command,
];

/** Lint, format, types, unused code and import rules: `ground` for all files, `check` for those that changed. */
export const staticChecks: Readonly<Record<'ground' | 'check', readonly Check[]>> = {
  ground: [['oxlint'], format, build, ['knip'], ['depcruise', '--config', layerRules, '.']],
  check: [
    onChanged('.oxlintrc.json', 'oxlint', '--no-error-on-unmatched-pattern'),
    format,
    build,
    ['knip', '--cache'],
    onChanged(layerRules, 'depcruise', '--config', layerRules),
  ],
};
