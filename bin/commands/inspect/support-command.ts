import type { SupportFlags } from '../../actions/inspect/support.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright support`: writes an archive for a bug report. */
export const addSupportCommand: AddCommand = (program, { world, end }) => {
  program
    .command('support')
    .description('Write versions, journal, status and node logs to one archive; exits with 2 if a part is missing')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--out <file>', 'archive to write (default: NAME-support-TIME.tar.gz)')
    .option('--machine <name>', 'collect the logs of this machine only (repeatable)', collect)
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (path: string, flags: SupportFlags) => {
      const { support } = await import('../../actions/inspect/support.ts');
      end(await support(path, { ...flags, version: program.version() ?? '' }, world));
    });
};
