import { Option } from 'commander';
import type { WatchFlags } from '../../actions/inspect/watch.ts';
import type { AddCommand } from '../../session/cli.ts';
import { usualRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright watch`: looks on. */
export const addWatchCommand: AddCommand = (program, { world, end }) => {
  program
    .command('watch')
    .description('Shows the run that is under way on a rack, or the last one; touches nothing.')
    .argument('[rack-file]', 'the rack file of that run', usualRackFile)
    .addOption(new Option('-o, --output <format>', 'how to show it').choices(['text', 'json']).default('text'))
    .option('--no-tui', 'plain lines also on a terminal')
    .option('--state <directory>', 'where the journal and the sealed keys are kept')
    .action(async (path: string, flags: WatchFlags) => {
      const { watch } = await import('../../actions/inspect/watch.ts');
      end(await watch(path, flags, world));
    });
};
