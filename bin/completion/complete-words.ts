import type { Command, Option } from 'commander';

/** A completion candidate and its description. */
export interface Candidate {
  readonly value: string;
  readonly says?: string;
}

/** Names that depend on the user's working directory. */
export interface KnownNames {
  readonly machines: () => Promise<readonly string[]>;
}

/**
 * Returns the candidates for the last word, derived from the command definitions. Returns none where the shell should
 * complete file names.
 */
export async function completeWords(
  program: Command,
  words: readonly string[],
  known: KnownNames,
): Promise<readonly Candidate[]> {
  const current = words.at(-1) ?? '';
  const { command, operands, waiting } = parseWords(program, words.slice(0, -1));
  const offered = async (): Promise<readonly Candidate[]> => {
    if (waiting !== undefined) return valuesOf(waiting, known);
    if (current.startsWith('-')) return optionsOf(command);
    if (command.commands.length > 0) return command.commands.filter(isShown).map(describeCommand);
    const argument = command.registeredArguments[operands];
    if (argument?.name() === 'machine') return namesOf(await known.machines());
    return namesOf(argument?.argChoices ?? []);
  };
  return (await offered()).filter(({ value }) => value.startsWith(current));
}

/** Parses the words into the selected command, its operand count and the option that still needs a value. */
function parseWords(program: Command, words: readonly string[]) {
  let command = program;
  let operands = 0;
  let waiting: Option | undefined;
  for (const word of words) {
    if (waiting !== undefined) waiting = undefined;
    else if (word.startsWith('-')) {
      const option = command.options.find(({ long, short }) => word === long || word === short);
      waiting = option?.required === true || option?.optional === true ? option : undefined;
    } else {
      const next = command.commands.find((one) => one.name() === word || one.aliases().includes(word));
      if (next === undefined) operands += 1;
      else command = next;
    }
  }
  return { command, operands, waiting };
}

async function valuesOf(option: Option, known: KnownNames): Promise<readonly Candidate[]> {
  if (option.argChoices !== undefined) return namesOf(option.argChoices);
  return ['--machine', '--confirm'].includes(option.long ?? '') ? namesOf(await known.machines()) : [];
}

const optionsOf = ({ options }: Command) =>
  [...options.filter(({ hidden }) => !hidden), { long: '--help', description: 'display help for command' }].flatMap(
    ({ long, description }) => (typeof long === 'string' ? [{ value: long, says: description }] : []),
  );

const isShown = (command: Command) => command.name() !== 'complete';
const describeCommand = (command: Command) => ({ value: command.name(), says: command.description() });
const namesOf = (names: readonly string[]) => names.map((value) => ({ value }));
