import { Option } from 'commander';
import type { DescribeFlags } from '../../actions/inspect/describe-machine.ts';
import type { AddCommand } from '../../session/cli.ts';
import { rackFileHere } from '../../session/rack/rack-file-argument.ts';
import { withInventoryOptions } from '../../session/rack/rack-flags.ts';

/** `rackwright describe machine`: shows a machine's details, with a reason for each unknown value. */
export const addDescribeCommand: AddCommand = (program, { world, end }) => {
  const describe = program.command('describe').description('Show details of a resource');
  withInventoryOptions(
    describe
      .command('machine')
      .argument('<machine>', 'machine name, MAC address, UUID or IP address')
      .argument(
        '[rack-file]',
        'path to the rack file, which names the machines and selects the inventory (default: rack.yaml if present)',
      ),
  )
    .description('Show details of a machine, and why any are unknown (read-only)')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json', 'yaml']).default('text'))
    .action(async (wanted: string, path: string | undefined, flags: DescribeFlags) => {
      const { describeMachine } = await import('../../actions/inspect/describe-machine.ts');
      end(await describeMachine(wanted, path ?? (await rackFileHere(world)), flags, world));
    });
};
