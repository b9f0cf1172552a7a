import { CommanderError } from 'commander';
import { describe, expect, it } from 'vitest';
import { createProgram, leafCommands } from '../../bin/create-program.ts';
import { CliWorld } from '../fakes/cli-world.ts';
import { manualPages } from './manual-pages.ts';

/** Generated from the source. The examples in cli.md are parsed by bin/create-program.test.ts. */
const generated = ['docs/cli.md', 'docs/faults.md'];

/** Finds command lines in code spans and code blocks, without comments, pipes and redirections. */
const commandLinesIn = (text: string): readonly string[] =>
  [...text.replaceAll(/\\\n/g, ' ').matchAll(/(?:`|^ *(?:\$ )?)(?:sudo )?rackwright ([^`#>|\n]+)/gm)].map(
    ([, line = '']) => line.trim(),
  );

/** Returns why the CLI rejects the line, or nothing. No command runs. */
async function problemsOf(line: string): Promise<readonly string[]> {
  const words = (line.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replaceAll(/["']/g, ''));
  const program = createProgram({ world: new CliWorld(), typed: '', end: () => undefined }, '1.2.3', words[0]);
  program.action(() => undefined);
  for (const { command } of leafCommands(program)) command.action(() => undefined);
  return program.parseAsync(words, { from: 'user' }).then(
    () => [],
    (thrown: unknown) =>
      thrown instanceof CommanderError && thrown.exitCode === 0 ? [] : [`${line}: ${String(thrown)}`],
  );
}

describe('command lines in the manual', () => {
  it.each([...manualPages].filter(([path]) => !generated.includes(path)))('parse in %s', async (_, text) => {
    expect((await Promise.all(commandLinesIn(text).map(problemsOf))).flat()).toEqual([]);
  });

  it.each(['`rackwright upgrad`', '```sh\nsudo rackwright up --force\n```', '`rackwright node`'])(
    'are rejected when wrong: %j',
    async (text) => {
      expect(await problemsOf(commandLinesIn(text)[0] ?? '')).toHaveLength(1);
    },
  );
});
