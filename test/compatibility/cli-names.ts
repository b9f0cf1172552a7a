import type { Command, Option } from 'commander';

/** Lists every command with its arguments in order, and its flags with their short forms, choices and defaults. */
export function cliNames(command: Command, path = command.name()): readonly string[] {
  return [
    `command ${path}`,
    ...command.aliases().map((alias) => `command ${path} (alias ${alias})`),
    ...command.registeredArguments.flatMap((argument, index) => [
      `argument ${path} #${index + 1} ${argument.name()}`,
      ...(argument.required ? [] : [`argument ${path} #${index + 1} is optional`]),
      ...(argument.variadic ? [`argument ${path} #${index + 1} is variadic`] : []),
      ...(argument.argChoices ?? []).map((choice) => `argument ${path} #${index + 1} = ${choice}`),
    ]),
    ...command.options.flatMap((option) => factsOf(option).map((fact) => `flag ${path} ${option.long}${fact}`)),
    ...command.commands.flatMap((child) => cliNames(child, `${path} ${child.name()}`)),
  ];
}

const factsOf = ({ short, required, mandatory, argChoices = [], defaultValue }: Option): readonly string[] => [
  `${required ? ' VALUE' : ''}${mandatory ? ' (required)' : ''}`,
  ...(short === undefined ? [] : [` is ${short}`]),
  ...argChoices.map((choice) => ` = ${choice}`),
  ...(['string', 'number'].includes(typeof defaultValue) ? [` defaults to ${String(defaultValue)}`] : []),
];
