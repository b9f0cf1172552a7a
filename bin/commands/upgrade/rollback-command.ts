import type { RollbackFlags } from '../../actions/upgrade/rollback.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collectGate } from '../../session/parse-options.ts';
import { defaultRackFile, machineAndRackFile } from '../../session/rack/rack-file-argument.ts';
import { withOutageOption } from '../../session/rack/rack-flags.ts';
import { withPlanOptions } from '../node/node-command.ts';
import { downtimeOptions } from './upgrade-options.ts';

/** `rackwright rollback`: rolls a machine back to its previous Talos version. */
export const addRollbackCommand: AddCommand = (program, cli) => {
  const command = program
    .command('rollback')
    .description(
      'Roll a machine back to its previous Talos version and wait until it is healthy, or make the running version the boot default',
    )
    .argument('<machine>', 'machine name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option(
      '--boot-menu',
      'for a machine that did not come back: power-cycle it and select the previous boot entry over the serial console',
    )
    .option('--override <gate=reason>', 'override a gate, with a reason (repeatable)', collectGate);
  for (const option of downtimeOptions()) command.addOption(option);
  withPlanOptions(withOutageOption(command)).action(async (first: string, second: string, flags: RollbackFlags) => {
    const [machine, path] = await machineAndRackFile(first, second, cli.world);
    const { rollback } = await import('../../actions/upgrade/rollback.ts');
    cli.end(await rollback(path, machine, flags, cli));
  });
};
