import type { DiffFlags } from '../../actions/inspect/diff.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { usualRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright diff`: what the machines of a cluster run, and what their rack file wants. */
export const addDiffCommand: AddCommand = (program, { world, end }) => {
  program
    .command('diff')
    .description(
      'Tells what each machine runs otherwise than the rack file wants, and what closes it; exit code 2 when there is something.',
    )
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .addOption(listOutput())
    .option('--state <directory>', 'where the journal and the sealed keys are kept')
    .action(async (rackPath: string, flags: DiffFlags) => {
      const { diff } = await import('../../actions/inspect/diff.ts');
      end(await diff(rackPath, flags, world));
    });
};
