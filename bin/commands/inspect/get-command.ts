import type { GetFlags } from '../../actions/inspect/get-machines.ts';
import type { RacksFlags } from '../../actions/inspect/get-racks.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { rackFileHere } from '../../session/rack/rack-file-argument.ts';
import { withInventoryOptions } from '../../session/rack/rack-flags.ts';

/** `rackwright get machines|racks`: lists resources. */
export const addGetCommand: AddCommand = (program, { world, end }) => {
  const get = program.command('get').description('List machines or racks');
  withInventoryOptions(
    get
      .command('machines')
      .alias('machine')
      .argument(
        '[rack-file]',
        'path to the rack file, which names the machines and selects the inventory (default: rack.yaml if present)',
      ),
  )
    .description('List configured and discovered machines with their hardware (read-only)')
    .addOption(listOutput())
    .option(...watchOption)
    .action(async (path: string | undefined, flags: GetFlags) => {
      const { getMachines } = await import('../../actions/inspect/get-machines.ts');
      end(await getMachines(path ?? (await rackFileHere(world)), flags, world));
    });
  get
    .command('racks')
    .alias('rack')
    .description('List the racks managed from this host, with their active or last run')
    .addOption(listOutput())
    .option(...watchOption)
    .action(async (flags: RacksFlags) => {
      const { getRacks } = await import('../../actions/inspect/get-racks.ts');
      end(await getRacks(flags, world));
    });
};

const watchOption = ['-w, --watch', 'watch for changes until Ctrl-C', false] as const;
