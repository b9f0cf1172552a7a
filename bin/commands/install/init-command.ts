import type { InitFlags } from '../../actions/install/init.ts';
import type { AddCommand } from '../../session/cli.ts';
import { withStarterOptions } from '../../session/rack/new-rack-file.ts';

/** `rackwright init`: writes a commented starter rack file from the discovered machines. */
export const addInitCommand: AddCommand = (program, { world, end }) => {
  withStarterOptions(program.command('init'))
    .description('Write a commented starter rack file from the machines discovered so far')
    .option('--interface <name>', 'provisioning network interface')
    .option('--state <directory>', 'state directory (inventory of discovered machines)')
    .action(async (path: string, flags: InitFlags) => {
      const { init } = await import('../../actions/install/init.ts');
      end(await init(path, flags, world));
    });
};
