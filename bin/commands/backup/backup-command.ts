import type { BackupFlags } from '../../actions/backup/backup.ts';
import type { BackupListFlags } from '../../actions/backup/backup-list.ts';
import type { BucketLoginFlags } from '../../actions/backup/backup-login.ts';
import type { AddCommand } from '../../session/cli.ts';
import { listOutput, parseCount } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright backup etcd|list|fetch|login`: manages verified etcd snapshots. */
export const addBackupCommand: AddCommand = (program, { world, end }) => {
  const backup = program.command('backup').description('Create, list and fetch etcd snapshots');
  const state = ['--state <directory>', 'state directory (journal and encrypted secrets)'] as const;
  backup
    .command('etcd')
    .description('Take, encrypt and verify an etcd snapshot; works even without quorum')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--to <folder>', 'destination directory (default: backups in the state directory)')
    .option(
      '--keep <count>',
      'number of newest backups to retain; others are deleted (default: from the rack file)',
      parseCount,
    )
    .option(
      '--keep-days <days>',
      'retain backups up to this many days old; with --keep, a backup that matches either is retained',
      parseCount,
    )
    .option(...state)
    .action(async (rackPath: string, flags: BackupFlags) => {
      const { backUp } = await import('../../actions/backup/backup.ts');
      end(await backUp(rackPath, flags, world));
    });
  backup
    .command('list')
    .description('List and verify backups; exits with 2 if any is corrupt or none exists')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--from <folder>', 'backup directory (default: backups in the state directory)')
    .addOption(listOutput())
    .option(...state)
    .action(async (rackPath: string, flags: BackupListFlags) => {
      const { listBackups } = await import('../../actions/backup/backup-list.ts');
      end(await listBackups(rackPath, flags, world));
    });
  backup
    .command('fetch')
    .description('Download the newest backup from the bucket for a restore, and verify it')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option(...state)
    .action(async (rackPath: string, flags: { readonly state?: string }) => {
      const { fetchNewest } = await import('../../actions/backup/backup-fetch.ts');
      end(await fetchNewest(rackPath, flags, world));
    });
  backup
    .command('login')
    .description('Store the access key of the backup bucket (encrypted)')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .requiredOption('--key-id <id>', 'access key ID (required)')
    .requiredOption(
      '--secret-file <path>',
      'file whose first line is the secret key; can be deleted afterwards (required)',
    )
    .option(...state)
    .action(async (rackPath: string, flags: BucketLoginFlags) => {
      const { backupLogin } = await import('../../actions/backup/backup-login.ts');
      end(await backupLogin(rackPath, flags, world));
    });
};
