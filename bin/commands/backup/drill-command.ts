import type { DrillFlags } from '../../actions/backup/drill.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright drill etcd-restore`: tests a restore before it is needed. */
export const addDrillCommand: AddCommand = (program, { world, end }) => {
  program
    .command('drill')
    .description('Test a restore from backup')
    .command('etcd-restore')
    .description('Restore the newest backup into a local etcd and query it; no machine is changed')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--from <folder>', 'backup directory (default: backups in the state directory)')
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (rackPath: string, flags: DrillFlags) => {
      const { drill } = await import('../../actions/backup/drill.ts');
      end(await drill(rackPath, flags, world));
    });
};
