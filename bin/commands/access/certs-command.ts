import { InvalidArgumentError } from 'commander';
import type { CertsFlags } from '../../actions/access/list-certs.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright certs`: lists the cluster's certificates and their expiry. */
export const addCertsCommand: AddCommand = (program, { world, end }) => {
  program
    .command('certs')
    .description('List cluster certificates and their expiry; exits with 2 if any needs attention')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--warn-days <count>', 'warn about certificates that expire within this many days', parseDays, 30)
    .addOption(listOutput())
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (rackPath: string, flags: CertsFlags) => {
      const { listCerts } = await import('../../actions/access/list-certs.ts');
      end(await listCerts(rackPath, flags, world));
    });
};

function parseDays(text: string): number {
  const days = Number(text);
  if (!Number.isInteger(days) || days < 0) throw new InvalidArgumentError('must be a number of days');
  return days;
}
