import { InvalidArgumentError, Option } from 'commander';
import type { StorageApplyFlags } from '../../actions/storage/storage-apply.ts';
import type { StorageDisksFlags } from '../../actions/storage/storage-disks.ts';
import type { StorageRepairFlags } from '../../actions/storage/storage-repair.ts';
import type { StorageFlags } from '../../actions/storage/storage-status.ts';
import type { StorageWipeFlags } from '../../actions/storage/storage-wipe.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, listOutput, parseMinutes } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { withPlanOptions } from '../node/node-command.ts';

/** `rackwright storage apply|wipe|repair|disks|status`: manages volumes, storage pools and their disks. */
export const addStorageCommand: AddCommand = (program, cli) => {
  const { world, end } = cli;
  const storage = program.command('storage').description('Manage LINSTOR storage pools, volumes and disks');
  withPlanOptions(storage.command('apply'))
    .description('Create the storage pools defined in the rack file and test a volume; never wipes a disk')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--machine <name>', 'limit to this machine (repeatable)', collect)
    .action(async (path: string, flags: StorageApplyFlags) => {
      const { storageApply } = await import('../../actions/storage/storage-apply.ts');
      end(await storageApply(path, flags, cli));
    });
  withPlanOptions(storage.command('wipe'))
    .description('Tear down leftover storage layouts on the storage disks of the rack file, and wipe them')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--machine <name>', 'limit to this machine (repeatable)', collect)
    .action(async (path: string, flags: StorageWipeFlags) => {
      const { storageWipe } = await import('../../actions/storage/storage-wipe.ts');
      end(await storageWipe(path, flags, cli));
    });
  withPlanOptions(storage.command('repair'))
    .description('Reconnect replicas, restart stalled resyncs and create missing replicas')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option(
      '--discard <machine/volume>',
      'resolve a split brain by discarding the data that only this replica has',
      parseMachineAndName,
    )
    .addOption(
      new Option('--give-up <machine/pool>', 'delete the replicas in this pool after a disk failure')
        .argParser(parseMachineAndName)
        .conflicts('discard'),
    )
    .action(async (path: string, flags: StorageRepairFlags) => {
      const { storageRepair } = await import('../../actions/storage/storage-repair.ts');
      end(await storageRepair(path, flags, cli));
    });
  storage
    .command('disks')
    .description('Show the serial number, temperature and health of all disks; exits with 2 if any needs attention')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--machine <name>', 'limit to this machine (repeatable)', collect)
    .addOption(listOutput())
    .action(async (path: string, flags: StorageDisksFlags) => {
      const { storageDisks } = await import('../../actions/storage/storage-disks.ts');
      end(await storageDisks(path, flags, world));
    });
  storage
    .command('status')
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .description('Show LINSTOR nodes, pools and volumes, most severe first; exits with 2 if any needs attention')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--over <minutes>', 'take two samples this far apart to estimate when pools will be full', parseMinutes)
    .addOption(listOutput())
    .action(async (path: string, flags: StorageFlags) => {
      const { storageStatus } = await import('../../actions/storage/storage-status.ts');
      end(await storageStatus(path, flags, world));
    });
};

function parseMachineAndName(text: string): readonly [string, string] {
  const [machine, name, more] = text.split('/');
  if (!machine || !name || more !== undefined) throw new InvalidArgumentError('must be MACHINE/NAME');
  return [machine, name];
}
