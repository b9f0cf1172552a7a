import type { ResetFlags } from '../../actions/node/reset.ts';
import type { AddCommand } from '../../session/cli.ts';
import { parseReason } from '../../session/parse-options.ts';
import { machineAndRackFile, usualRackFile } from '../../session/rack/rack-file-argument.ts';
import { changing } from './node-command.ts';

/** `rackwright reset`: one machine out of the cluster, and back to maintenance mode. */
export const addResetCommand: AddCommand = (program, cli) => {
  const command = program
    .command('reset')
    .description(
      'Takes a machine out of Kubernetes and etcd, wipes its system disk and boots it into maintenance mode.',
    )
    .argument('<machine>', 'its name in the rack file')
    .argument('[rack-file]', 'the rack file', usualRackFile)
    .option('--offline-volumes <reason>', 'although volumes cannot be used until it is installed again', parseReason)
    .option(
      '--dead',
      'it is switched off for good: etcd and Kubernetes forget it, its disk stays as it is (asks for its name)',
      false,
    );
  changing(command).action(async (first: string, second: string, flags: ResetFlags) => {
    const [machine, path] = machineAndRackFile(first, second);
    const { reset } = await import('../../actions/node/reset.ts');
    cli.end(await reset(path, machine, flags, cli));
  });
};
