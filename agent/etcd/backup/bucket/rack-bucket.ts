import { defineFault } from '../../../../core/fault.ts';
import type { Clock, Files, OpenHttp } from '../../../../core/ports.ts';
import type { RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { type BucketCredentials, readBucketCredentials } from '../../../../rack/memory/secrets/bucket-credentials.ts';
import { type Bucket, openBucket } from './open-bucket.ts';

const bucketLoginMissing = defineFault<{ endpoint: string }>('agent/bucket-login-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ endpoint }) => `No S3 access key is configured for ${endpoint}`,
  state: () => 'The bucket was not contacted.',
  remedy: () => 'Store one with rackwright backup login, or set RACKWRIGHT_BUCKET_KEY_ID and RACKWRIGHT_BUCKET_SECRET.',
});

export interface BucketOptions {
  readonly spec: Pick<RackSpec, 'backups'>;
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
  { spec, bucketLogin, ...place }: BucketOptions,
  ports: { readonly files: Files; readonly openHttp: OpenHttp; readonly clock: Pick<Clock, 'now'> },
): Promise<Bucket | undefined> {
  const settings = spec.backups?.bucket;
  if (settings === undefined) return undefined;
  const login = bucketLogin ?? (await readBucketCredentials(place, ports.files));
  if (login === undefined) throw bucketLoginMissing({ endpoint: settings.endpoint });
  return openBucket(settings, login, ports);
}
