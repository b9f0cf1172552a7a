import { type Command, InvalidArgumentError, Option } from 'commander';
import { type TalosRole, talosRoles } from '../../../talos/keys/client-files/talos-roles.ts';
import type { AccessFlags } from '../../actions/access/issue-credentials.ts';
import type { AddCommand, Cli } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright talosconfig` and `rackwright kubeconfig`: issue client credentials offline. */
export const addAccessCommands: AddCommand = (program, cli) => {
  accessCommand(program, 'talosconfig', cli)
    .description('Generate a talosconfig with a new client certificate (offline)')
    .addOption(
      new Option('--role <role>', 'Talos API role to grant (repeatable)').choices(talosRoles).argParser(collectRole),
    );
  accessCommand(program, 'kubeconfig', cli).description('Generate an admin kubeconfig (offline)');
};

const accessCommand = (program: Command, what: 'talosconfig' | 'kubeconfig', { world, end }: Cli) =>
  program
    .command(what)
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--file <path>', `output file (default: <rack>.${what} next to the rack file)`)
    .option('--merge', `merge into your default ${what} and switch to the new context`, false)
    .option('--days <count>', 'certificate validity in days', parseDays, 365)
    .option('--despite-clock', 'issue certificates even if the local clock is not synchronized', false)
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (path: string, flags: AccessFlags) => {
      const { issueCredentials } = await import('../../actions/access/issue-credentials.ts');
      end(await issueCredentials(what, path, flags, world));
    });

function parseDays(text: string): number {
  const days = Number(text);
  if (!Number.isInteger(days) || days < 1 || days > 3650)
    throw new InvalidArgumentError('must be between 1 and 3650 days');
  return days;
}

function collectRole(text: string, roles: readonly TalosRole[] = []): readonly TalosRole[] {
  const role = talosRoles.find((one) => one === text);
  if (role === undefined) throw new InvalidArgumentError(`must be one of ${talosRoles.join(', ')}`);
  return [...roles, role];
}
