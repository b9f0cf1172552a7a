import { Option } from 'commander';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { withBootServerOptions } from '../../session/rack/rack-flags.ts';
import type { RackFlags } from '../../session/rack/run-rack-command.ts';

/** `rackwright agent`: runs the boot server, monitoring and scheduled backups. */
export const addAgentCommand: AddCommand = (program, cli) => {
  const command = program
    .command('agent')
    .description(
      'Run the agent: take scheduled backups, monitor the cluster and serve network boots. Yields to other commands',
    )
    .argument('[rack-file]', 'path to the rack file', defaultRackFile);
  withBootServerOptions(command)
    .option('--interface <name>', 'provisioning network interface (default: from the rack file)')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (path: string, flags: RackFlags) => {
      const { agent } = await import('../../actions/backup/agent.ts');
      cli.end(await agent(path, flags, cli));
    });
};
