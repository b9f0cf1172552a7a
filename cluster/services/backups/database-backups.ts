import { userSecretName } from '../users/service-users.ts';
import { type BackupMethod, fromSecret } from './backup-jobs.ts';
import { resticBackup } from './restic-backup.ts';

/** Backs up the database `app`. A restore is one transaction. */
export const postgresBackup = (name: string, image: string): BackupMethod =>
  resticBackup({
    image,
    env: [
      { name: 'PGHOST', value: `${name}-rw` },
      { name: 'PGUSER', value: 'backup' },
      fromSecret('PGPASSWORD', userSecretName(name, 'backup')),
    ],
    // Restic deduplicates and compresses better without the compression of pg_dump.
    dump: 'pg_dump --format=custom --compress=0 app',
    load: 'pg_restore --clean --if-exists --single-transaction --dbname=app',
  });

// The server's certificate comes from a CA of the operator, which the image does not trust.
const login = '--host="$DATABASE_HOST" --user=root --skip-ssl-verify-server-cert';
const listDatabases =
  "SELECT schema_name FROM information_schema.schemata WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'lost+found') AND schema_name NOT LIKE '#%'";

/** Backs up all databases except those of the system. */
export const mariadbBackup = (name: string, image: string): BackupMethod =>
  resticBackup({
    image,
    env: [
      { name: 'DATABASE_HOST', value: `${name}{{ if gt (int $.Values.replicas) 1 }}-primary{{ end }}` },
      fromSecret('MYSQL_PWD', `${name}-root`),
    ],
    prepare: `names=$(mariadb ${login} --skip-column-names --execute="${listDatabases}")\nmapfile -t databases <<<"$names"`,
    dump: `mariadb-dump ${login} --single-transaction --routines --events --add-drop-database --databases "\${databases[@]}"`,
    load: `mariadb ${login}`,
  });
