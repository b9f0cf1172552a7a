import type { ResetFlags } from '../../actions/node/reset.ts';
import type { AddCommand } from '../../session/cli.ts';
import { parseReason } from '../../session/parse-options.ts';
import { defaultRackFile, machineAndRackFile } from '../../session/rack/rack-file-argument.ts';
import { withOutageOption } from '../../session/rack/rack-flags.ts';
import { withPlanOptions } from './node-command.ts';

/** `rackwright reset`: removes a node from the cluster and returns it to maintenance mode. */
export const addResetCommand: AddCommand = (program, cli) => {
  const command = program
    .command('reset')
    .description('Remove a node from Kubernetes and etcd, wipe its system disk and boot it into maintenance mode')
    .argument('<machine>', 'machine name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option(
      '--offline-volumes <reason>',
      'accept that volumes are unavailable until the machine is reinstalled',
      parseReason,
    )
    .option(
      '--dead',
      'the machine is permanently off: remove it from etcd and Kubernetes without wiping its disk (prompts for its name)',
      false,
    );
  withPlanOptions(withOutageOption(command)).action(async (first: string, second: string, flags: ResetFlags) => {
    const [machine, path] = await machineAndRackFile(first, second, cli.world);
    const { reset } = await import('../../actions/node/reset.ts');
    cli.end(await reset(path, machine, flags, cli));
  });
};
