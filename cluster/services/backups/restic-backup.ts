import { type BackupMethod, fromSecret, type JobStep } from './backup-jobs.ts';

export const resticImage = 'restic/restic:0.18.1';

/** The Secret of a tenant whose `password` encrypts its Restic repositories. */
export const resticSecret = 'backup-password';

interface Database {
  /** An image with Bash and the client programs. */
  readonly image: string;
  readonly env: readonly object[];
  /** Commands that run before the dump. */
  readonly prepare?: string;
  /** The command that writes a dump to stdout, and the one that reads it from stdin. */
  readonly dump: string;
  readonly load: string;
}

/** Restic is statically linked, so it runs in the database's image and the dump needs no scratch volume. */
const copyRestic: JobStep = {
  name: 'restic',
  image: resticImage,
  shell: 'sh',
  script: 'cp "$(command -v restic)" /etc/ssl/certs/ca-certificates.crt "$WORK"\n',
};

const openRepository = `set -o pipefail
export PATH="$WORK:$PATH" SSL_CERT_FILE="$WORK/ca-certificates.crt" RESTIC_REPOSITORY="s3:$ENDPOINT/$BUCKET/$SOURCE"
`;

/** Streams a logical dump into a Restic repository. Restic saves no snapshot if the dump command fails. */
export function resticBackup({ image, env, prepare = '', dump, load }: Database): BackupMethod {
  const steps = (name: string, lines: readonly string[]): readonly JobStep[] => [
    copyRestic,
    { name, image, shell: 'bash', script: `${openRepository}${lines.join('\n')}\n` },
  ];
  return {
    env: [fromSecret('RESTIC_PASSWORD', resticSecret), ...env],
    backup: steps('backup', [
      // Exit code 10 means that there is no repository.
      'restic cat config >/dev/null || { [ $? = 10 ] && restic init; }',
      // Removes only stale locks, such as that of an evicted pod.
      'restic unlock',
      prepare,
      `restic backup --host "$SOURCE" --stdin-filename dump --stdin-from-command -- ${dump}`,
      'restic forget --keep-last "$KEEP" --prune',
    ]),
    restore: steps('restore', [`restic dump "$SNAPSHOT" /dump | ${load}`]),
  };
}
