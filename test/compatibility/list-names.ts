import { globSync } from 'node:fs';
import { join } from 'node:path';
import type { createProgram } from '../../bin/create-program.ts';
import type { createMetrics } from '../../ui/create-metrics.ts';
import { CliWorld } from '../fakes/cli-world.ts';
import { cliNames } from './cli-names.ts';
import { jsonNames } from './json-names.ts';
import { literalNames } from './literal-names.ts';
import { readSource } from './open-source.ts';

/** Lists the machine-readable names of the checkout at `root`, sorted, one fact per line. */
export async function listNames(root: string): Promise<readonly string[]> {
  const load = <Exports>(pattern: string) =>
    import(join(root, globSync(pattern, { cwd: root })[0] ?? pattern)) as Promise<Exports>;
  const cli = await load<{ createProgram: typeof createProgram }>('bin/create-program.ts');
  const ui = await load<{ createMetrics: typeof createMetrics }>('ui/**/create-metrics.ts');
  const { text } = await ui.createMetrics().render();
  const names = [
    ...cliNames(cli.createProgram({ world: new CliWorld(), typed: '', end: () => undefined }, '0')),
    ...[...text.matchAll(/^# TYPE (.*)$/gm)].map(([, nameAndType]) => `metric ${nameAndType}`),
    ...readSource(root, (source) => [...literalNames(source), ...jsonNames(source)]),
  ];
  return [...new Set(names)].toSorted();
}
