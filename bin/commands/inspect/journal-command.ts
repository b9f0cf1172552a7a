import { Option } from 'commander';
import type { JournalFlags } from '../../actions/inspect/journal.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright journal verify|show|compact`: inspects and maintains the journal. */
export const addJournalCommand: AddCommand = (program, { world, end }) => {
  const journal = program
    .command('journal')
    .description('Inspect the journal of approved, started and confirmed steps');
  const verb = (name: string, description: string) =>
    journal
      .command(name)
      .description(description)
      .argument('[rack-file]', 'path to the rack file', defaultRackFile)
      .option('--state <directory>', 'state directory (journal)');
  const load = () => import('../../actions/inspect/journal.ts');

  verb('verify', 'Verify the hash chain and report the first corrupt line')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['table', 'json', 'yaml']).default('table'))
    .action(async (path: string, flags: JournalFlags) => end(await (await load()).verifyJournal(path, flags, world)));
  verb('show', 'List journal entries, oldest first')
    .option('--machine <name>', 'show only entries for this machine')
    .option('--step <id>', 'show only entries for this step, e.g. install/cp-1')
    .addOption(listOutput())
    .action(async (path: string, flags: JournalFlags) => end(await (await load()).showJournal(path, flags, world)));
  verb('compact', 'Drop obsolete entries and archive the original journal next to it').action(
    async (path: string, flags: JournalFlags) => end(await (await load()).compactJournal(path, flags, world)),
  );
};
