import { Option } from 'commander';
import type { DescribeFlags } from '../../actions/inspect/describe-machine.ts';
import type { AddCommand } from '../../session/cli.ts';
import { rackFileHere } from '../../session/rack/rack-file-argument.ts';
import { looking } from '../../session/rack/rack-flags.ts';

/** `rackwright describe machine`: all that is known of one machine, and what is not known, with the reason. */
export const addDescribeCommand: AddCommand = (program, { world, end }) => {
  const describe = program.command('describe').description('Tells all that is known of one thing.');
  looking(
    describe
      .command('machine')
      .argument('<machine>', 'its name in the rack file, a MAC address, its UUID or its address')
      .argument('[rack-file]', 'names the machines, and keeps what is seen; rack.yaml where there is one'),
  )
    .description('All that is known of one machine, and what is not known, with the reason; reads only.')
    .addOption(new Option('-o, --output <format>', 'how to show it').choices(['text', 'json', 'yaml']).default('text'))
    .action(async (wanted: string, path: string | undefined, flags: DescribeFlags) => {
      const { describeMachine } = await import('../../actions/inspect/describe-machine.ts');
      end(await describeMachine(wanted, path ?? (await rackFileHere(world)), flags, world));
    });
};
