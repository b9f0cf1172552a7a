import { Argument } from 'commander';
import type { RotateFlags } from '../../actions/access/rotate.ts';
import type { SecretsFlags } from '../../actions/access/secrets.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collectGate } from '../../session/parse-options.ts';
import { defaultRackFile, fileAndRackFile } from '../../session/rack/rack-file-argument.ts';
import { withPlanOptions } from '../node/node-command.ts';

/**
 * `rackwright secrets import|export|rotate`: converts cluster secrets to and from talosctl's secrets.yaml, and rotates
 * CAs.
 */
export const addSecretsCommand: AddCommand = (program, cli) => {
  const { world, end } = cli;
  const secrets = program.command('secrets').description('Import, export, share and rotate cluster secrets');
  const state = ['--state <directory>', 'state directory (journal and encrypted secrets)'] as const;
  secrets
    .command('import')
    .description('Import the secrets.yaml of an existing Talos cluster (stored encrypted with age)')
    .argument('<secrets-file>', 'secrets.yaml, as written by talosctl gen secrets')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option(...state)
    .action(async (first: string, second: string, flags: SecretsFlags) => {
      const [file, rackPath] = await fileAndRackFile(first, second, world);
      const { importSecretsFile } = await import('../../actions/access/secrets.ts');
      end(await importSecretsFile(rackPath, file, flags, world));
    });
  secrets
    .command('export')
    .description('Export the cluster secrets in plaintext; the file grants full access to the cluster')
    .argument('<secrets-file>', 'output file; must not exist')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option(...state)
    .action(async (first: string, second: string, flags: SecretsFlags) => {
      const [file, rackPath] = await fileAndRackFile(first, second, world);
      const { exportSecretsFile } = await import('../../actions/access/secrets.ts');
      end(await exportSecretsFile(rackPath, file, flags, world));
    });
  secrets
    .command('public-key')
    .description('Print your age public key for secrets.recipients; generates your identity if there is none')
    .action(async () => {
      const { printPublicKey } = await import('../../actions/access/rekey.ts');
      end(await printPublicKey(world));
    });
  secrets
    .command('rekey')
    .description('Encrypt the cluster secrets and the local backups to the recipients in the rack file')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option(...state)
    .action(async (path: string, flags: SecretsFlags) => {
      const { rekey } = await import('../../actions/access/rekey.ts');
      end(await rekey(path, flags, world));
    });
  secrets
    .command('claim')
    .description('Confirm that the stored secrets and backups belong to the cluster of this rack file')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option(...state)
    .action(async (path: string, flags: SecretsFlags) => {
      const { claimSecrets } = await import('../../actions/access/claim-secrets.ts');
      end(await claimSecrets(path, flags, world));
    });
  withPlanOptions(secrets.command('rotate'))
    .description('Rotate a CA of a running cluster; all certificates issued by the old CA stop working')
    .addArgument(new Argument('<authority>', 'CA to rotate').choices(['talos', 'kubernetes']))
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--override <gate=reason>', 'override a gate, with a reason (repeatable)', collectGate)
    .option('--despite-clock', 'issue certificates even if the local clock is not synchronized')
    .action(async (which: string, path: string, flags: RotateFlags) => {
      const { rotate } = await import('../../actions/access/rotate.ts');
      end(await rotate(path, which, flags, cli));
    });
};
