import type { Command } from 'commander';
import { createProgram, leafCommands } from '../../bin/create-program.ts';
import { nodeWorld } from '../../bin/node-world.ts';
import about from '../../package.json' with { type: 'json' };

/** Renders rackwright(1) and a page for each command, by page name, from the definitions that `--help` uses. */
export function renderManPages(): ReadonlyMap<string, string> {
  const program = createProgram({ world: nodeWorld, typed: '', end: () => undefined }, about.version);
  const leaves = leafCommands(program).map(({ command, path }) => ({
    command,
    name: `rackwright-${path.replaceAll(' ', '-')}`,
  }));
  const commands = leaves.map(({ command, name }) => [`${name}(1)`, command.description()] as const);
  return new Map([
    ['rackwright', renderPage('rackwright', program, section('COMMANDS', commands))],
    ...leaves.map(({ command, name }) => [name, renderPage(name, command, [])] as const),
  ]);
}

function renderPage(name: string, command: Command, more: readonly string[]): string {
  const help = command.createHelp();
  const args = help.visibleArguments(command).map((one) => [one.name(), help.argumentDescription(one)] as const);
  const options = help.visibleOptions(command).map((one) => [one.flags, help.optionDescription(one)] as const);
  const lines = [
    `.TH ${escapeRoff(name.toUpperCase())} 1 "" "Rackwright ${about.version}"`,
    '.SH NAME',
    escapeRoff(`${name} - ${command.description()}`),
    '.SH SYNOPSIS',
    escapeRoff(help.commandUsage(command)),
    ...section('ARGUMENTS', args),
    ...section('OPTIONS', options),
    ...more,
    '.SH SEE ALSO',
    'The manual in /usr/share/doc/rackwright/docs.',
  ];
  return `${lines.join('\n')}\n`;
}

const section = (title: string, rows: readonly (readonly [term: string, text: string])[]): readonly string[] =>
  rows.length === 0
    ? []
    : [`.SH ${title}`, ...rows.flatMap(([term, text]) => ['.TP', `\\fB${escapeRoff(term)}\\fR`, escapeRoff(text)])];

/** A line that starts with a dot or an apostrophe would be a request. */
const escapeRoff = (text: string): string =>
  text.replaceAll('\\', '\\e').replaceAll('-', '\\-').replaceAll(/^[.']/gm, '\\&$&');
