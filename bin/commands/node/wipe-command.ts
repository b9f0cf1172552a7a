import type { WipeFlags } from '../../actions/node/wipe.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile, machineAndRackFile } from '../../session/rack/rack-file-argument.ts';
import { withPlanOptions } from './node-command.ts';

/** `rackwright wipe`: clears an old Talos installation, or the remains of a failed one, from a disk. */
export const addWipeCommand: AddCommand = (program, cli) => {
  const command = program
    .command('wipe')
    .description('Wipe an old Talos installation from a machine in maintenance mode, so that it can be installed')
    .argument('<machine>', 'machine name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile);
  withPlanOptions(command).action(async (first: string, second: string, flags: WipeFlags) => {
    const [machine, path] = await machineAndRackFile(first, second, cli.world);
    const { wipe } = await import('../../actions/node/wipe.ts');
    cli.end(await wipe(path, machine, flags, cli));
  });
};
