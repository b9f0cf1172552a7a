import { InvalidArgumentError, Option } from 'commander';
import type { AdoptFlags } from '../../actions/install/adopt.ts';
import type { AddCommand } from '../../session/cli.ts';

/** `rackwright adopt`: writes the rack file, patches and secrets of a running cluster. */
export const addAdoptCommand: AddCommand = (program, { world, end }) => {
  program
    .command('adopt')
    .description('Write the rack file, patches and encrypted secrets of a running Talos cluster, without changing it')
    .argument('[rack-file]', 'rack file to create; never overwritten', 'rack.yaml')
    .option('--talosconfig <file>', 'talosconfig with the role os:admin (default: TALOSCONFIG, or ~/.talos/config)')
    .option('--context <name>', 'context of the talosconfig (default: the current one)')
    .option('--endpoints <addresses>', "control planes, separated by commas (default: the talosconfig's)", parseList)
    .option('--nodes <addresses>', 'further machines to read, for when Kubernetes cannot list them', parseList)
    .option('--name <name>', "name of the rack (default: the cluster's)", parseName)
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json', 'yaml']).default('text'))
    .action(async (path: string, flags: AdoptFlags) => {
      const { adopt } = await import('../../actions/install/adopt.ts');
      end(await adopt(path, flags, world));
    });
};

const parseList = (text: string, before: readonly string[] = []): readonly string[] => [
  ...before,
  ...text.split(/[\s,]+/).filter((one) => one !== ''),
];

function parseName(text: string): string {
  if (!/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(text))
    throw new InvalidArgumentError('must be a DNS label: a-z, 0-9 and -, at most 63 characters');
  return text;
}
