import { type BackupMethod, fromSecret, type JobStep } from './backup-jobs.ts';

export const rcloneImage = 'rclone/rclone:1.73.3';

/** ClickHouse writes `.backup` last, so a folder without it is incomplete. */
const listBackups = `export RCLONE_S3_PROVIDER=Other RCLONE_S3_ENV_AUTH=true RCLONE_S3_NO_CHECK_BUCKET=true
export RCLONE_S3_ENDPOINT="$ENDPOINT" RCLONE_S3_REGION="$AWS_DEFAULT_REGION"
root=":s3:$BUCKET/$SOURCE"
rclone lsf --recursive --max-depth 2 --files-only --include '/*/.backup' "$root" >"$WORK/markers"
cut -d/ -f1 "$WORK/markers" | sort -r >"$WORK/complete"
`;

const withRclone = (name: string, script: string): JobStep => ({
  name,
  image: rcloneImage,
  shell: 'sh',
  script: `${listBackups}${script}`,
});

const prune = withRclone(
  'prune',
  `head -n "$KEEP" "$WORK/complete" >"$WORK/kept"
newest=$(head -n 1 "$WORK/kept")
[ -n "$newest" ] || { echo "no complete backup in $root" >&2; exit 1; }
rclone lsf --dirs-only --dir-slash=false "$root" >"$WORK/all"
for backup in $(sort "$WORK/all"); do
  # A later folder can belong to a backup that is still running.
  [ "$backup" != "$newest" ] || break
  grep -qxF "$backup" "$WORK/kept" || rclone delete "$root/$backup"
done
cat "$WORK/kept"
`,
);

const select = withRclone(
  'select',
  `[ "$SNAPSHOT" != latest ] || SNAPSHOT=$(head -n 1 "$WORK/complete")
grep -xF "$SNAPSHOT" "$WORK/complete" >"$WORK/selected" || { echo "no complete backup $SNAPSHOT in $root" >&2; exit 1; }
`,
);

/** After an error the client prints the statement, and the job's log is open to users who cannot read Secrets. */
const hideSecretKey = `while IFS= read -r line || [ -n "$line" ]; do printf '%s\\n' "\${line//"$AWS_SECRET_ACCESS_KEY"/[HIDDEN]}"; done`;

/** ClickHouse's own BACKUP and RESTORE, with a folder per backup. It cannot delete one, so rclone does. */
export function clickhouseBackup(name: string, image: string, secret: string): BackupMethod {
  const statement = (verb: string, direction: string, folder: string): JobStep => ({
    name: verb.toLowerCase(),
    image,
    shell: 'bash',
    script: `set -o pipefail
folder=$(${folder})
clickhouse-client --host "$DATABASE_HOST" --user app --receive_timeout 86400 2>&1 <<SQL | ${hideSecretKey}
${verb} ALL EXCEPT DATABASES system, information_schema, INFORMATION_SCHEMA ON CLUSTER main
${direction} S3('$ENDPOINT/$BUCKET/$SOURCE/$folder', '$AWS_ACCESS_KEY_ID', '$AWS_SECRET_ACCESS_KEY')
SQL
`,
  });
  return {
    env: [{ name: 'DATABASE_HOST', value: `clickhouse-${name}` }, fromSecret('CLICKHOUSE_PASSWORD', secret)],
    backup: [statement('BACKUP', 'TO', 'date -u +%Y%m%dT%H%M%SZ'), prune],
    restore: [select, statement('RESTORE', 'FROM', 'cat "$WORK/selected"')],
  };
}
