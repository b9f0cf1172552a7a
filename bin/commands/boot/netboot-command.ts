import type { NetbootFlags } from '../../actions/boot/netboot-once.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile, machineAndRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright netboot once`: network-boots an installed machine one time. */
export const addNetbootCommand: AddCommand = (program, { world, end }) => {
  program
    .command('netboot')
    .description('Control network boot of installed machines')
    .command('once')
    .description('Boot an installed machine from the network once, then from disk again')
    .argument('<machine>', 'machine name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--dry-run', 'show what would change; exits with 2 if there are changes')
    .option('--state <directory>', 'state directory (journal)')
    .action(async (first: string, second: string, flags: NetbootFlags) => {
      const [machine, path] = await machineAndRackFile(first, second, world);
      const { netbootOnce } = await import('../../actions/boot/netboot-once.ts');
      end(await netbootOnce(path, machine, flags, world));
    });
};
