import type { StatusFlags } from '../../actions/inspect/status.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { usualRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright status`: a whole cluster on one page. */
export const addStatusCommand: AddCommand = (program, { world, end }) => {
  program
    .command('status')
    .description(
      'Tells within 5 s how a whole cluster is, the worst first, each with the command that goes on; exit code 2 unless all is well.',
    )
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .addOption(listOutput())
    .option('-w, --watch', 'go on, and tell what is new or has changed, until Ctrl-C', false)
    .option('--state <directory>', 'where the journal and the sealed keys are kept')
    .action(async (rackPath: string, flags: StatusFlags) => {
      const { status } = await import('../../actions/inspect/status.ts');
      end(await status(rackPath, flags, world));
    });
};
