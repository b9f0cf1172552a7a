import type { Argument, Command, Option } from 'commander';
import { renderExamples } from '../../bin/commands/examples.ts';
import { leafCommands } from '../../bin/create-program.ts';
import { markdownTable, plainCell } from './markdown-table.ts';

const sharedFlags = ['--quiet', '--verbose'];

/** Renders docs/cli.md from the command definitions, in the groups of `rackwright --help`. */
export function renderCliReference(program: Command): string {
  const leaves = leafCommands(program);
  const groups = [...Map.groupBy(leaves, ({ command }) => groupOf(command))];
  const shared = leaves[0]?.command.options.filter(({ long = '' }) => sharedFlags.includes(long)) ?? [];
  const link = ({ path }: { readonly path: string }) => `[${path}](#rackwright-${path.replaceAll(' ', '-')})`;
  return `${[
    '# CLI reference',
    '<!-- Generated from bin/commands. Update with: npx vitest run --project unit reference --update -->',
    'Without a command, `rackwright` opens the [TUI](tui.md). See also [exit codes](exit-codes.md), [fault codes](faults.md) and\n[environment variables](environment.md).',
    markdownTable(
      ['Group', 'Commands'],
      groups.map(([group, commands]) => [group, commands.map(link).join(' · ')]),
    ),
    'Every command accepts `--help` and these flags:',
    markdownTable(['Flag', 'Description'], shared.map(optionRow)),
    ...groups.flatMap(([group, commands]) => [`## ${group}`, ...commands.flatMap(commandBlocks)]),
  ].join('\n\n')}\n`;
}

const groupOf = (command: Command): string =>
  command.parent?.parent ? groupOf(command.parent) : command.helpGroup().replace(/:$/, '');

function commandBlocks({ command, path }: { readonly command: Command; readonly path: string }): readonly string[] {
  const rows = [
    ...command.registeredArguments.map((argument) => argumentRow(argument)),
    ...command.options.filter(({ hidden, long = '' }) => !hidden && !sharedFlags.includes(long)).map(optionRow),
  ];
  const description = command.description().replace(/^./, (first) => first.toUpperCase());
  return [
    `### rackwright ${path}`,
    plainCell(description.endsWith('.') ? description : `${description}.`),
    `Usage: \`rackwright ${path} ${command.usage()}\``,
    ...(rows.length === 0 ? [] : [markdownTable(['Argument or flag', 'Description'], rows)]),
    `\`\`\`sh\n${renderExamples(path).replaceAll(/^ +/gm, '')}\`\`\``,
  ];
}

const argumentRow = (argument: Argument): readonly string[] => [`\`${argument.name()}\``, describe(argument)];
const optionRow = (option: Option): readonly string[] => [
  `\`${option.flags}\``,
  `${describe(option)}${option.mandatory && !option.description.includes('(required)') ? ' (required)' : ''}`,
];

function describe({ description, argChoices, defaultValue, defaultValueDescription }: Argument | Option): string {
  const isShown = typeof defaultValue === 'string' || typeof defaultValue === 'number';
  const fallback = defaultValueDescription ?? (isShown ? `\`${defaultValue}\`` : undefined);
  const notes = [
    ...(argChoices === undefined ? [] : [`one of ${argChoices.map((choice) => `\`${choice}\``).join(', ')}`]),
    ...(fallback === undefined ? [] : [`default: ${fallback}`]),
  ];
  return `${plainCell(description)}${notes.length === 0 ? '' : ` (${notes.join('; ')})`}`;
}
