import { Readable } from 'node:stream';
import { DeleteObjectCommand, GetObjectCommand, paginateListObjectsV2, type S3Client } from '@aws-sdk/client-s3';
import { Upload } from '@aws-sdk/lib-storage';
import { Fault } from '../../../../core/fault.ts';
import type { AwsCredentials, OpenHttp } from '../../../../core/ports.ts';
import type { BucketSettings } from '../../../../core/rack-spec/keys/backups.ts';
import { type Bucket, bucketRefused, bucketServerError } from './bucket.ts';
import { createS3Client, isTransportFailure } from './s3-client.ts';

/** An upload holds only the parts that are in flight. S3 allows 10,000 parts, so an object can have 78 GiB. */
const partSize = 8 * 2 ** 20;
const partsInFlight = 2;

/** How often in a row a download may be cut without delivering a byte. */
const maxStalls = 3;

/** Opens a bucket. This module loads the AWS SDK, so import it only when a bucket is used. */
export function openBucket(settings: BucketSettings, credentials: AwsCredentials, openHttp: OpenHttp): Bucket {
  const { endpoint, name: bucket } = settings;
  const addressOf = (name: string) => `${endpoint}/${bucket}/${name}`;
  const withClient = <Result>(name: string, signal: AbortSignal, use: (client: S3Client) => Promise<Result>) =>
    use(createS3Client(settings, credentials, openHttp, signal)).catch((thrown: unknown) => {
      throw toFault(thrown, addressOf(name));
    });
  return {
    addressOf,
    names: (start, signal) =>
      withClient('', signal, async (client) => {
        const pages = await Array.fromAsync(paginateListObjectsV2({ client }, { Bucket: bucket, Prefix: start }));
        return pages.flatMap(({ Contents = [] }) => Contents.flatMap(({ Key }) => Key ?? []));
      }),
    put: (name, file, signal) =>
      withClient(name, signal, async (client) => {
        const body = Readable.from(file.stream(0, file.sizeBytes), { objectMode: false });
        const params = { Bucket: bucket, Key: name, Body: body };
        await new Upload({ client, params, partSize, queueSize: partsInFlight }).done();
      }),
    async *read(name, signal) {
      let [offset, stalls] = [0, 0];
      let etag: string | undefined;
      for (;;) {
        const rest = offset === 0 ? {} : { Range: `bytes=${offset}-`, IfMatch: etag };
        const object = await withClient(name, signal, (client) =>
          client.send(new GetObjectCommand({ Bucket: bucket, Key: name, ...rest })),
        );
        if (offset > 0 && !object.ContentRange?.startsWith(`bytes ${offset}-`))
          throw bucketServerError({ address: addressOf(name), says: 'it cannot resume an interrupted download' });
        etag = object.ETag;
        try {
          for await (const chunk of object.Body as AsyncIterable<Uint8Array>) {
            [offset, stalls] = [offset + chunk.length, 0];
            yield chunk;
          }
          return;
        } catch (thrown) {
          stalls += 1;
          if (signal.aborted || !isTransportFailure(thrown) || stalls > maxStalls) throw thrown;
        }
      }
    },
    remove: (name, signal) =>
      withClient(name, signal, async (client) => {
        await client.send(new DeleteObjectCommand({ Bucket: bucket, Key: name }));
      }),
  };
}

/** Formats an S3 error response, such as `NoSuchBucket: The specified bucket does not exist (404)`. */
function toFault(thrown: unknown, address: string): unknown {
  if (thrown instanceof Fault || !(thrown instanceof Error)) return thrown;
  const status = (thrown as { $metadata?: { httpStatusCode?: number } }).$metadata?.httpStatusCode;
  if (status === undefined) return thrown;
  const message = `${thrown.name}: ${thrown.message.split('\n', 1)[0]} (${status})`;
  return (status >= 500 || status === 429 ? bucketServerError : bucketRefused)(
    { address, says: message },
    { cause: thrown },
  );
}
