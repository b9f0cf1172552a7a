import { type Command, Option } from 'commander';
import type { DiscoverFlags } from '../../actions/boot/discover.ts';
import type { AddCommand } from '../../session/cli.ts';
import { parseMinutes } from '../../session/parse-options.ts';
import { defaultUki, withStarterOptions } from '../../session/rack/new-rack-file.ts';
import { withBootServerOptions, withSearchOptions } from '../../session/rack/rack-flags.ts';

/** Adds the options of commands that discover machines without a rack file. */
export const withDiscoverOptions = (command: Command, kubernetes?: string): Command =>
  withBootServerOptions(withSearchOptions(withStarterOptions(command, kubernetes)))
    .requiredOption('--interface <name>', 'provisioning network interface')
    .option('--uki <file>', 'Talos image (UKI) to boot; downloaded if the default file does not exist', defaultUki)
    .option('--for <minutes>', 'how long to wait for machines (default: until Ctrl-C)', parseMinutes)
    .option('--no-tui', 'print plain lines instead of the TUI')
    .option('--state <directory>', 'state directory (inventory of discovered machines)');

/** `rackwright discover`: discovers the machines on a network and writes a rack file for them. */
export const addDiscoverCommand: AddCommand = (program, cli) => {
  const command = program
    .command('discover')
    .description('Network-boot and inventory machines, and write a rack file for them');
  withDiscoverOptions(command)
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .addHelpText(
      'after',
      '\nNo machine is modified. Every machine that network-boots on the interface\nreceives Talos and waits in maintenance mode. Machines already in maintenance\nmode are also discovered. Press Ctrl-C to stop and write the rack file.',
    )
    .action(async (path: string, flags: DiscoverFlags) => {
      const { discover } = await import('../../actions/boot/discover.ts');
      cli.end(await discover(path, flags, cli));
    });
};
