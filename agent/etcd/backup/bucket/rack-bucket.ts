import { defineFault } from '../../../../core/fault.ts';
import type { Clock, Files, OpenHttp } from '../../../../core/ports.ts';
import type { RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { type BucketLogin, readBucketLogin } from '../../../../rack/memory/sealed/bucket-login.ts';
import { type Bucket, openBucket } from './open-bucket.ts';

const noLogin = defineFault<{ endpoint: string }>('agent/bucket-login-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ endpoint }) => `Nobody has said with which access key ${endpoint} is asked`,
  state: () => 'The bucket was not asked.',
  remedy: () => 'Seal one with rackwright backup login, or give RACKWRIGHT_BUCKET_KEY_ID and RACKWRIGHT_BUCKET_SECRET.',
});

export interface BucketPlace {
  readonly spec: Pick<RackSpec, 'backups'>;
  readonly stateDirectory: string;
  readonly identityPath: string;
  /** What this process was given; it goes before what was sealed. */
  readonly bucketLogin?: BucketLogin;
}

/** The bucket of a rack file; `undefined` when it names none. Fault `agent/bucket-login-missing`, and those of sealed keys. */
export async function rackBucket(
  { spec, bucketLogin, ...place }: BucketPlace,
  ports: { readonly files: Files; readonly openHttp: OpenHttp; readonly clock: Pick<Clock, 'now'> },
): Promise<Bucket | undefined> {
  const settings = spec.backups?.bucket;
  if (settings === undefined) return undefined;
  const login = bucketLogin ?? (await readBucketLogin(place, ports.files));
  if (login === undefined) throw noLogin({ endpoint: settings.endpoint });
  return openBucket(settings, login, ports);
}
