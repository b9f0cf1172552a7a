import type { NodeAddFlags } from '../../actions/node/node-add.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, parseReason } from '../../session/parse-options.ts';
import { usualRackFile } from '../../session/rack/rack-file-argument.ts';
import { comparing } from '../../session/rack/rack-flags.ts';
import { changing } from './node-command.ts';

/** `rackwright recover`: what to type when something died. */
export const addRecoverCommand: AddCommand = (program, cli) => {
  changing(comparing(program.command('recover')))
    .description(
      'Says what is broken in a cluster and by what it is seen, shows the plan that mends the worst of it, and asks.',
    )
    .argument('[rack-file]', 'the rack file of the cluster', usualRackFile)
    .option('--case <kind>', 'mend only this case, such as worker-dead, also while there is a worse one')
    .option('--offline-volumes <reason>', 'boot a machine although volumes cannot be used meanwhile', parseReason)
    .option('--override <check=reason>', 'go on although this check or gate fails (repeatable)', collect)
    .action(async (path: string, flags: NodeAddFlags) => {
      const { recover } = await import('../../actions/node/recover.ts');
      cli.end(await recover(path, flags, cli));
    });
};
