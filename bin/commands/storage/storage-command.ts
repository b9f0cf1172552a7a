import { InvalidArgumentError, Option } from 'commander';
import type { StorageApplyFlags } from '../../actions/storage/storage-apply.ts';
import type { StorageDisksFlags } from '../../actions/storage/storage-disks.ts';
import type { StorageRepairFlags } from '../../actions/storage/storage-repair.ts';
import type { StorageFlags } from '../../actions/storage/storage-status.ts';
import type { StorageWipeFlags } from '../../actions/storage/storage-wipe.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, listOutput, parseMinutes } from '../../session/parse-options.ts';
import { usualRackFile } from '../../session/rack/rack-file-argument.ts';
import { changing } from '../node/node-command.ts';

/** `rackwright storage apply|wipe|repair|disks|status`: the volumes of a cluster, the pools that they are in, and the disks below. */
export const addStorageCommand: AddCommand = (program, cli) => {
  const { world, end } = cli;
  const storage = program.command('storage').description('Volumes of LINSTOR, and the disks that they are on.');
  changing(storage.command('apply'))
    .description('Makes the pools that the rack file names under storage, and tries a volume. Wipes no disk.')
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .option('--machine <name>', 'only this machine (repeatable)', collect)
    .action(async (path: string, flags: StorageApplyFlags) => {
      const { storageApply } = await import('../../actions/storage/storage-apply.ts');
      end(await storageApply(path, flags, cli));
    });
  changing(storage.command('wipe'))
    .description(
      'Takes apart what is left of earlier owners on the disks that the rack file names under storage, and wipes them.',
    )
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .option('--machine <name>', 'only this machine (repeatable)', collect)
    .action(async (path: string, flags: StorageWipeFlags) => {
      const { storageWipe } = await import('../../actions/storage/storage-wipe.ts');
      end(await storageWipe(path, flags, cli));
    });
  changing(storage.command('repair'))
    .description('Connects copies again, restarts a resync that stands still, and makes copies that volumes lack.')
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .option('--discard <machine/volume>', 'after a split brain: lose what only this copy has', parsePlace)
    .addOption(
      new Option('--give-up <machine/pool>', 'after a disk has died: delete the copies in this pool')
        .argParser(parsePlace)
        .conflicts('discard'),
    )
    .action(async (path: string, flags: StorageRepairFlags) => {
      const { storageRepair } = await import('../../actions/storage/storage-repair.ts');
      end(await storageRepair(path, flags, cli));
    });
  storage
    .command('disks')
    .description('Serial numbers, temperature and health of all disks; exit code 2 when one of them needs care.')
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .option('--machine <name>', 'only this machine (repeatable)', collect)
    .addOption(listOutput())
    .action(async (path: string, flags: StorageDisksFlags) => {
      const { storageDisks } = await import('../../actions/storage/storage-disks.ts');
      end(await storageDisks(path, flags, world));
    });
  storage
    .command('status')
    .option('--state <directory>', 'where the journal and the sealed keys are kept')
    .description('Nodes, pools and volumes of LINSTOR, the worst first; exit code 2 when one of them needs care.')
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .option('--over <minutes>', 'look twice, so far apart, to say when pools will be full', parseMinutes)
    .addOption(listOutput())
    .action(async (path: string, flags: StorageFlags) => {
      const { storageStatus } = await import('../../actions/storage/storage-status.ts');
      end(await storageStatus(path, flags, world));
    });
};

function parsePlace(text: string): readonly [string, string] {
  const [machine, name, more] = text.split('/');
  if (!machine || !name || more !== undefined)
    throw new InvalidArgumentError('It has to be a machine, a slash and a name.');
  return [machine, name];
}
