import { Option } from 'commander';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { withSearchOptions, withServeOptions } from '../../session/rack/rack-flags.ts';
import type { RackFlags } from '../../session/rack/run-rack-command.ts';

/** `rackwright serve`: runs only the boot server. */
export const addServeCommand: AddCommand = (program, cli) => {
  const command = program
    .command('serve')
    .description('Run the boot server until Ctrl-C; no machine is modified')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile);
  withServeOptions(withSearchOptions(command))
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .option('--no-tui', 'print plain lines instead of the TUI')
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (path: string, flags: RackFlags) => {
      const { serve } = await import('../../actions/boot/serve.ts');
      cli.end(await serve(path, flags, cli));
    });
};
