import type { DiffFlags } from '../../actions/inspect/diff.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright diff`: shows drift between the rack file and the machines. */
export const addDiffCommand: AddCommand = (program, { world, end }) => {
  program
    .command('diff')
    .description(
      'Show drift between the rack file and the live machine configs, and how to resolve it; exits with 2 on drift',
    )
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(listOutput())
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (rackPath: string, flags: DiffFlags) => {
      const { diff } = await import('../../actions/inspect/diff.ts');
      end(await diff(rackPath, flags, world));
    });
};
