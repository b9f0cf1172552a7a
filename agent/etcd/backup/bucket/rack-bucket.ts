import { defineFault } from '../../../../core/fault.ts';
import type { AwsCredentials, Files, FindAwsCredentials, OpenHttp } from '../../../../core/ports.ts';
import type { RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { type BucketCredentials, readBucketCredentials } from '../../../../rack/memory/secrets/bucket-credentials.ts';
import { ownedBucket } from '../backup-owner.ts';
import type { Bucket } from './bucket.ts';

const bucketLoginMissing = defineFault<{ endpoint: string; why?: string }>('agent/bucket-login-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ endpoint, why }) => `No S3 access key is configured for ${endpoint}${why === undefined ? '' : ` (${why})`}`,
  state: () => 'The bucket was not contacted.',
  remedy: () =>
    'Store one with rackwright backup login, set RACKWRIGHT_BUCKET_KEY_ID and RACKWRIGHT_BUCKET_SECRET, or configure credentials as for the AWS CLI.',
});

export interface BucketOptions {
  readonly spec: Pick<RackSpec, 'name' | 'backups'>;
  /** See `BackupOwner`. Without it, the bucket's owner is not checked. */
  readonly clusterId: string | undefined;
  readonly stateDirectory: string;
  readonly identityPath: string;
  /** Credentials passed to this process. They take precedence over the stored ones. */
  readonly bucketLogin?: BucketCredentials;
}

/**
 * Opens the rack file's backup bucket, or returns `undefined` if none is configured. Faults:
 * `agent/bucket-login-missing`, and those of decrypting secrets.
 */
export async function rackBucket(
  { spec, bucketLogin, clusterId, ...place }: BucketOptions,
  ports: { readonly files: Files; readonly openHttp: OpenHttp; readonly findAwsCredentials?: FindAwsCredentials },
): Promise<Bucket | undefined> {
  const settings = spec.backups?.bucket;
  if (settings === undefined) return undefined;
  const login = bucketLogin ?? (await readBucketCredentials(place, ports.files));
  const credentials: AwsCredentials | undefined =
    login === undefined
      ? await ports.findAwsCredentials?.().catch((cause: unknown) => {
          const why = cause instanceof Error ? cause.message : String(cause);
          throw bucketLoginMissing({ endpoint: settings.endpoint, why }, { cause });
        })
      : { accessKeyId: login.keyId, secretAccessKey: login.secret };
  if (credentials === undefined) throw bucketLoginMissing({ endpoint: settings.endpoint });
  const { openBucket } = await import('./open-bucket.ts');
  const bucket = openBucket(settings, credentials, ports.openHttp);
  return clusterId === undefined ? bucket : ownedBucket(bucket, { rack: spec.name, clusterId });
}
