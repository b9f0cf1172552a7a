import { Option } from 'commander';
import type { JournalFlags } from '../../actions/inspect/journal.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { usualRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright journal verify|show|compact`: what was approved, started and seen to be done, and whether that is whole. */
export const addJournalCommand: AddCommand = (program, { world, end }) => {
  const journal = program.command('journal').description('What was approved, started and seen to be done on a rack.');
  const verb = (name: string, description: string) =>
    journal
      .command(name)
      .description(description)
      .argument('[rack-file]', 'the rack file', usualRackFile)
      .option('--state <directory>', 'where the journal is kept');
  const load = () => import('../../actions/inspect/journal.ts');

  verb('verify', 'Follows the chain of hashes; names the first line that breaks it.')
    .addOption(
      new Option('-o, --output <format>', 'how to show it').choices(['table', 'json', 'yaml']).default('table'),
    )
    .action(async (path: string, flags: JournalFlags) => end(await (await load()).verifyJournal(path, flags, world)));
  verb('show', 'The entries, oldest first.')
    .option('--machine <name>', 'only what is about this machine')
    .option('--step <id>', 'only what is about this step, such as install/cp-1')
    .addOption(listOutput())
    .action(async (path: string, flags: JournalFlags) => end(await (await load()).showJournal(path, flags, world)));
  verb('compact', 'Keeps what still counts, and moves the whole text to a file beside it.').action(
    async (path: string, flags: JournalFlags) => end(await (await load()).compactJournal(path, flags, world)),
  );
};
