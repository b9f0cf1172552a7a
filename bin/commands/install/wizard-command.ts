import type { DiscoverFlags } from '../../actions/boot/discover.ts';
import type { AddCommand } from '../../session/cli.ts';
import { withDiscoverOptions } from '../boot/discover-command.ts';

/** `rackwright wizard`: creates a complete rack file interactively. */
export const addWizardCommand: AddCommand = (program, cli) => {
  const command = program
    .command('wizard')
    .description('Discover machines and create a complete rack file interactively');
  withDiscoverOptions(command, 'v1.35.8').action(async (path: string, flags: Omit<DiscoverFlags, 'output'>) => {
    const { wizard } = await import('../../actions/install/wizard.ts');
    cli.end(await wizard(path, { ...flags, output: 'text' }, cli));
  });
};
