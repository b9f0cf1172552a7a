import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { CliWorld } from '../test/fakes/cli-world.ts';
import { actions } from '../ui/pages/keys/actions.ts';
import { examples } from './commands/examples.ts';
import { createProgram, leafCommands } from './create-program.ts';
import { runCli } from './run-cli.ts';

const create = (word?: string) =>
  createProgram({ world: new CliWorld(), typed: '', end: () => undefined }, '1.2.3', word);
const paths = leafCommands(create()).map(({ path }) => path);
const lists = [
  'get machines',
  'get racks',
  'assets list',
  'backup list',
  'certs',
  'journal show',
  'service list',
  'status',
  'storage status',
];

describe('the command line', () => {
  it('has examples for exactly the existing commands', () => {
    expect(Object.keys(examples).toSorted()).toEqual(paths.toSorted());
  });

  it.each(Object.values(examples).flat())('parses the example: %s', async (line) => {
    const words = (
      line
        .replace(/^sudo rackwright /, '')
        .replace(/ >.*/, '')
        .match(/"[^"]*"|\S+/g) ?? []
    ).map((word) => word.replaceAll('"', ''));
    const program = create();
    for (const { command } of leafCommands(program)) command.action(() => undefined);
    await expect(program.parseAsync(words, { from: 'user' })).resolves.toBeDefined();
  });

  it.each(actions.filter(({ takes }) => takes !== 'override' && takes !== 'retry'))(
    'parses the command of the TUI key $key: $title',
    async ({ takes, words, onlyReads, wantsReason }) => {
      const row = { id: '', cells: [], stranger: '52:54:00:00:00:09' };
      const line = words({ machines: takes === 'many' ? ['cp-1', 'cp-2'] : ['cp-1'], rackFile: 'lab.yaml', row });
      const typed = [...(wantsReason ? line.with(-1, 'why') : line), ...(onlyReads ? ['--state', 'here'] : [])];
      const program = create();
      for (const { command } of leafCommands(program)) command.action(() => undefined);
      await expect(program.parseAsync(typed, { from: 'user' })).resolves.toBeDefined();
    },
  );

  it('builds a command identically on its own and with all others', () => {
    const helpOf = (program: Command, name: string) =>
      program.commands.find((one) => one.name() === name)?.helpInformation();
    for (const name of new Set(paths.map((path) => path.replace(/ .*/, '')))) {
      expect(helpOf(create(name), name)).toBe(helpOf(create(), name));
      expect([name, create(name).commands.length <= 5]).toEqual([name, true]);
    }
  });

  it('groups commands by purpose within 80 columns', async () => {
    const world = new CliWorld();
    await runCli(['--help'], world);
    expect(world.said.out).toMatch(/^\w.*:\n {2}recover /m);
    expect(world.said.out).not.toMatch(/^Commands:|.{81}/m);
  });

  it('offers the same five output formats for every list', () => {
    for (const { command, path } of leafCommands(create()).filter((one) => lists.includes(one.path))) {
      const output = command.options.find(({ short }) => short === '-o');
      expect([path, output?.argChoices]).toEqual([path, ['table', 'wide', 'json', 'yaml', 'name']]);
    }
  });

  it('takes the rack file as an optional last argument', () => {
    for (const { command, path } of leafCommands(create())) {
      // Only further rack files may follow it.
      const names = command.registeredArguments
        .map((argument) => argument.name())
        .filter((name) => name !== 'more-rack-files');
      if (names.includes('rack-file')) expect([path, names.indexOf('rack-file')]).toEqual([path, names.length - 1]);
      expect(command.registeredArguments.filter((one) => one.name() === 'rack-file' && one.required)).toEqual([]);
    }
  });

  it('prints versions without reading a rack', async () => {
    const world = new CliWorld();
    expect(await runCli(['version', '-o', 'json'], world)).toBe(0);
    expect(JSON.parse(world.said.out)).toMatchObject({ node: process.versions.node });
  });
});
