import type { RebootFlags } from '../../actions/power/reboot.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collectGate } from '../../session/parse-options.ts';
import { defaultRackFile, machineAndRackFile } from '../../session/rack/rack-file-argument.ts';
import { withPlanOptions } from '../node/node-command.ts';
import { downtimeOptions } from '../upgrade/upgrade-options.ts';

/** `rackwright reboot`: reboots a node behind the gates of an upgrade. */
export const addRebootCommand: AddCommand = (program, cli) => {
  const command = program
    .command('reboot')
    .description('Drain a node, reboot it through Talos and wait until it is healthy')
    .argument('<machine>', 'machine name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--override <gate=reason>', 'override a gate, with a reason (repeatable)', collectGate);
  for (const option of downtimeOptions()) command.addOption(option);
  withPlanOptions(command).action(async (first: string, second: string, flags: RebootFlags) => {
    const [machine, path] = await machineAndRackFile(first, second, cli.world);
    const { reboot } = await import('../../actions/power/reboot.ts');
    cli.end(await reboot(path, machine, flags, cli));
  });
};
