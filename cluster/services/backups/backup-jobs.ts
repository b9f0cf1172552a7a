import type { KubeObject } from '../../kube/kube-object.ts';
import { whileWanted } from '../chart/template-text.ts';
import { podResources } from '../pod-resources.ts';
import { matching, type ValueRule } from '../values/value-rule.ts';

/** A field of a cron schedule whose numbers match `number`. */
function cronField(number: string): string {
  const entry = `(\\*|(${number})(-(${number}))?)(/[1-9][0-9]?)?`;
  return `${entry}(,${entry})*`;
}

/** Minute, hour, day of the month, month and day of the week, in the ranges that Kubernetes accepts. */
const cronFields = ['[0-5]?[0-9]', '[01]?[0-9]|2[0-3]', '0?[1-9]|[12][0-9]|3[01]', '0?[1-9]|1[0-2]', '[0-6]'];

export const backupRules: Readonly<Record<'backupBucket' | 'backupSchedule' | 'backupKeep', ValueRule>> = {
  backupBucket: matching(/^[a-z]([a-z0-9-]{0,18}[a-z0-9])?$/, 'none, or the name of a bucket of this tenant', 'none'),
  backupSchedule: matching(
    new RegExp(`^(hourly|daily|weekly|${cronFields.map(cronField).join(' ')})$`),
    'hourly, daily, weekly, or a cron schedule in UTC such as 30 2 * * *',
    'daily',
  ),
  backupKeep: {
    standard: () => '14',
    allowed: () => 'the number of backups to keep, from 1 to 9999',
    schema: () => ({ type: 'integer', minimum: 1, maximum: 9999 }),
  },
};

/** A template condition. */
export const hasBackups = '(ne $.Values.backupBucket "none")';

/** The start of every script: reads the bucket's address and keys from the JSON that COSI writes. */
const preamble = String.raw`set -eu
field() { printf '%s\n' "$BUCKET_INFO" | sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p"; }
ENDPOINT=$(field endpoint | sed 's:/*$::')
BUCKET=$(field bucketName)
AWS_ACCESS_KEY_ID=$(field accessKeyID)
AWS_SECRET_ACCESS_KEY=$(field accessSecretKey)
AWS_DEFAULT_REGION=$(field region)
export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_DEFAULT_REGION
[ -n "$ENDPOINT" ] && [ -n "$BUCKET" ] || { echo 'BucketInfo has no endpoint or bucketName' >&2; exit 1; }
`;

/** One container of a job. The steps run in order and share the directory `$WORK`. */
export interface JobStep {
  readonly name: string;
  readonly image: string;
  readonly shell: 'sh' | 'bash';
  readonly script: string;
}

export interface BackupMethod {
  readonly backup: readonly JobStep[];
  readonly restore: readonly JobStep[];
  /** Environment variables of all steps. */
  readonly env: readonly object[];
}

export const fromSecret = (variable: string, name: string, key = 'password'): object => ({
  name: variable,
  valueFrom: { secretKeyRef: { name, key } },
});

const schedule = '{{ if not (contains " " $.Values.backupSchedule) }}@{{ end }}{{ $.Values.backupSchedule }}';

/** The CronJob that takes backups, and a suspended one that serves as the template of a restore. */
export function backupJobs(name: string, namespace: string, method: BackupMethod): readonly KubeObject[] {
  const env = [
    fromSecret('BUCKET_INFO', 'bucket-{{ $.Values.backupBucket }}-access', 'BucketInfo'),
    // The folder in the bucket. A restore can override it to read the backups of another service.
    { name: 'SOURCE', value: name },
    { name: 'WORK', value: '/work' },
    { name: 'HOME', value: '/work' },
    ...method.env,
  ];
  const cronJob = (action: 'backup' | 'restore', more: object, job: object, variable: object) =>
    whileWanted(`if ${hasBackups}`, {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: `${name}-${action}`, namespace },
      spec: {
        schedule,
        timeZone: 'Etc/UTC',
        concurrencyPolicy: 'Forbid',
        ...more,
        jobTemplate: { spec: { ...job, template: { spec: podOf(method[action], [...env, variable]) } } },
      },
    });
  return [
    // Without a deadline, a pod that cannot start would block all later backups.
    cronJob(
      'backup',
      {},
      { backoffLimit: 2, activeDeadlineSeconds: 12 * 3600 },
      { name: 'KEEP', value: '{{ $.Values.backupKeep }}' },
    ),
    cronJob('restore', { suspend: true }, { backoffLimit: 0 }, { name: 'SNAPSHOT', value: 'latest' }),
  ];
}

function podOf(steps: readonly JobStep[], env: readonly object[]): object {
  const containers = steps.map(({ name, image, shell, script }) => ({
    name,
    image,
    command: [shell, '-c', `${preamble}${script}`],
    env,
    resources: podResources({ cpu: '100m', memory: '512Mi' }),
    volumeMounts: [{ name: 'work', mountPath: '/work' }],
  }));
  return {
    restartPolicy: 'Never',
    automountServiceAccountToken: false,
    securityContext: { runAsNonRoot: true, runAsUser: 65_534, runAsGroup: 65_534, fsGroup: 65_534 },
    initContainers: containers.slice(0, -1),
    containers: containers.slice(-1),
    volumes: [{ name: 'work', emptyDir: {} }],
  };
}
