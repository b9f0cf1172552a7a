import { resolve } from 'node:path';
import { Argument } from 'commander';
import { completeWords } from '../completion/complete-words.ts';
import { completionScripts, type Shell, shells } from '../completion/completion-scripts.ts';
import { machineNames } from '../completion/machine-names.ts';
import type { AddCommand } from '../session/cli.ts';
import { defaultRackFile } from '../session/rack/rack-file-argument.ts';

/** `rackwright completion`, and the hidden `complete` command that its scripts call on each Tab. */
export const addCompletionCommand: AddCommand = (program, { world, end }) => {
  program
    .command('completion')
    .description('Generate a shell completion script for commands, flags and machine names')
    .addArgument(new Argument('<shell>', 'shell to generate the script for').choices(shells))
    .action((shell: Shell) => {
      world.out.write(completionScripts[shell]);
      end(0);
    });
  program
    .command('complete', { hidden: true })
    .argument('[words...]')
    .action(async (words: readonly string[]) => {
      const machines = async () =>
        machineNames((await world.files.readText(resolve(world.workingDirectory, defaultRackFile))) ?? '');
      for (const { value, says } of await completeWords(program, words, { machines }))
        world.out.write(says === undefined ? `${value}\n` : `${value}\t${says}\n`);
      end(0);
    });
};
