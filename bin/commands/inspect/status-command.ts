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
    .addOption(listOutput())
    .option('-w, --watch', 'watch for changes until Ctrl-C', false)
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (rackPath: string, flags: StatusFlags) => {
      const { status } = await import('../../actions/inspect/status.ts');
      end(await status(rackPath, flags, world));
    });
};
