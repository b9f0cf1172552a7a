import type { UpgradeFlags } from '../../actions/upgrade/upgrade.ts';
import type { AddCommand } from '../../session/cli.ts';
import { bundleOption } from '../../session/rack/bundle-option.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { upgradeOptions } from './upgrade-options.ts';

/** `rackwright upgrade`: performs a rolling upgrade to the state in the rack file. */
export const addUpgradeCommand: AddCommand = (program, cli) => {
  const command = program
    .command('upgrade')
    .description('Upgrade a cluster to match the rack file, node by node: Talos, then Kubernetes, then machine configs')
    .argument('[rack-file]', 'path to the rack file with the desired versions and config', defaultRackFile);
  for (const option of [...upgradeOptions(), bundleOption()]) command.addOption(option);
  command.action(async (path: string, flags: UpgradeFlags) => {
    const { upgrade } = await import('../../actions/upgrade/upgrade.ts');
    cli.end(await upgrade(path, flags, cli));
  });
};
