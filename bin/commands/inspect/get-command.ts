import type { GetFlags } from '../../actions/inspect/get-machines.ts';
import type { RacksFlags } from '../../actions/inspect/get-racks.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { rackFileHere } from '../../session/rack/rack-file-argument.ts';
import { looking } from '../../session/rack/rack-flags.ts';

/** `rackwright get machines|racks`: what is known, in a list. */
export const addGetCommand: AddCommand = (program, { world, end }) => {
  const get = program.command('get').description('Lists what is known.');
  looking(
    get
      .command('machines')
      .alias('machine')
      .argument('[rack-file]', 'names the machines, and keeps what is seen; rack.yaml where there is one'),
  )
    .description('Every machine that is known, named or found, with what it is; reads only.')
    .addOption(listOutput())
    .option(...watching)
    .action(async (path: string | undefined, flags: GetFlags) => {
      const { getMachines } = await import('../../actions/inspect/get-machines.ts');
      end(await getMachines(path ?? (await rackFileHere(world)), flags, world));
    });
  get
    .command('racks')
    .alias('rack')
    .description(
      'Every rack that you have worked on, whether somebody is at work on it now, and how the last run ended.',
    )
    .addOption(listOutput())
    .option(...watching)
    .action(async (flags: RacksFlags) => {
      const { getRacks } = await import('../../actions/inspect/get-racks.ts');
      end(await getRacks(flags, world));
    });
};

const watching = ['-w, --watch', 'go on, and tell what is new or has changed, until Ctrl-C', false] as const;
