import { Option } from 'commander';
import type { WatchFlags } from '../../actions/inspect/watch.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright watch`: follows a run read-only. */
export const addWatchCommand: AddCommand = (program, { world, end }) => {
  program
    .command('watch')
    .description('Follow the active run on a rack, or show the last one (read-only)')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .option('--no-tui', 'print plain lines instead of the TUI')
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (path: string, flags: WatchFlags) => {
      const { watch } = await import('../../actions/inspect/watch.ts');
      end(await watch(path, flags, world));
    });
};
