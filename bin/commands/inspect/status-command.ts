import type { Command } from 'commander';
import type { StatusFlags } from '../../actions/inspect/status.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright status`: summarizes cluster health. */
export const addStatusCommand: AddCommand = (program, { world, end }) => {
  program
    .command('status')
    .description(
      'Show cluster health within 5s, most severe first, with suggested commands; exits with 2 unless healthy',
    )
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .argument('[more-rack-files...]', 'further rack files; each rack then gets one line, worst first')
    .addOption(listOutput())
    .option('-w, --watch', 'watch for changes until Ctrl-C', false)
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (rackPath: string, more: readonly string[], flags: StatusFlags, command: Command) => {
      if (more.length > 0) {
        if (flags.state !== undefined) command.error('error: --state applies to one rack file, not to several');
        const { statusOfRacks } = await import('../../actions/inspect/status-of-racks.ts');
        end(await statusOfRacks([rackPath, ...more], flags, world));
        return;
      }
      const { status } = await import('../../actions/inspect/status.ts');
      end(await status(rackPath, flags, world));
    });
};
