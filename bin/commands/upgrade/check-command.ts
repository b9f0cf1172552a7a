import type { CheckFlags } from '../../actions/upgrade/check-upgrade.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright check upgrade`: reports whether machines can be taken down now. */
export const addCheckCommand: AddCommand = (program, { world, end }) => {
  program
    .command('check')
    .description('Evaluate the gates of an operation without running it')
    .command('upgrade')
    .description(
      'Evaluate all upgrade gates for all machines, most severe first; exits with 0 if every machine can be taken down',
    )
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(listOutput())
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (rackPath: string, flags: CheckFlags) => {
      const { checkUpgradeNow } = await import('../../actions/upgrade/check-upgrade.ts');
      end(await checkUpgradeNow(rackPath, flags, world));
    });
};
