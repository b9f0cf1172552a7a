import { createHash } from 'node:crypto';
import { defineFault } from '../../../../core/fault.ts';
import type { Clock, HttpDownload, OpenHttp, ReadableFile } from '../../../../core/ports.ts';
import type { BucketSettings } from '../../../../core/rack-spec/keys/backups.ts';
import type { BucketCredentials } from '../../../../rack/memory/secrets/bucket-credentials.ts';
import { type BucketRequest, signRequest } from './sign-request.ts';

const bucketRefused = defineFault<{ address: string; says: string }>('agent/bucket-refused', {
  kind: 'operator',
  title: ({ address, says }) => `The S3 server rejected the request for ${address}: ${says}`,
  state: () => 'Local backups are unchanged.',
  remedy: () =>
    'Check backups.bucket in the rack file and the permissions of the access key. To store another key, run rackwright backup login.',
});

const bucketServerError = defineFault<{ address: string; says: string }>('agent/bucket-unwell', {
  kind: 'environment',
  title: ({ address, says }) => `S3 server error for ${address}: ${says}`,
  state: () => 'Local backups are unchanged.',
  remedy: () => 'Try again later.',
});

/**
 * Objects in an S3 bucket, addressed by name. Any call may throw `agent/bucket-refused`, `agent/bucket-unwell` or
 * `platform/http-unanswered`.
 */
export interface Bucket {
  /** The object's URL, for display. */
  readonly addressOf: (name: string) => string;
  /** Lists all object names with this prefix. */
  readonly names: (start: string, signal: AbortSignal) => Promise<readonly string[]>;
  /** Atomic: the object is stored completely or not at all. */
  readonly put: (name: string, file: ReadableFile, sha256: string, signal: AbortSignal) => Promise<void>;
  readonly read: (name: string, signal: AbortSignal) => AsyncIterable<Uint8Array>;
  /** Also succeeds if the object does not exist. */
  readonly remove: (name: string, signal: AbortSignal) => Promise<void>;
}

const emptyBodySha256 = createHash('sha256').digest('hex');

/**
 * Opens a bucket using only the S3 calls that every server supports: ListObjectsV2, GetObject, PutObject (at most 5 GB)
 * and DeleteObject, with path-style addressing.
 */
export function openBucket(
  { endpoint, name: bucket, region }: BucketSettings,
  login: BucketCredentials,
  { openHttp, clock }: { readonly openHttp: OpenHttp; readonly clock: Pick<Clock, 'now'> },
): Bucket {
  const addressOf = (name: string) => `${endpoint}/${bucket}/${name}`;
  const send = async (
    asked: Pick<BucketRequest, 'method' | 'url'> & { readonly file?: ReadableFile; readonly bodySha256?: string },
    signal: AbortSignal,
  ): Promise<HttpDownload> => {
    const { method, url, file, bodySha256 = emptyBodySha256 } = asked;
    const headers = signRequest({ method, url, bodySha256 }, login, { region, at: clock.now() });
    const answer = await openHttp({ method, url: url.href, headers, ...(file && { file }) }, signal);
    if (answer.status >= 200 && answer.status < 300) return answer;
    const says = describeS3Error(answer.status, await textOf(answer));
    throw (answer.status >= 500 ? bucketServerError : bucketRefused)({ address: `${url.origin}${url.pathname}`, says });
  };
  const urlOf = (name: string) => new URL(addressOf(name));
  return {
    addressOf,
    async names(start, signal) {
      const names: string[] = [];
      for (let next: string | undefined = ''; next !== undefined; ) {
        const url = new URL(`${endpoint}/${bucket}`);
        url.search = new URLSearchParams({
          'list-type': '2',
          prefix: start,
          ...(next && { 'continuation-token': next }),
        }).toString();
        const page = await textOf(await send({ method: 'GET', url }, signal));
        names.push(...[...page.matchAll(/<Key>([^<]*)<\/Key>/g)].map(([, name = '']) => name));
        next = /<NextContinuationToken>([^<]+)</.exec(page)?.[1];
      }
      return names;
    },
    async put(name, file, sha256, signal) {
      await textOf(await send({ method: 'PUT', url: urlOf(name), file, bodySha256: sha256 }, signal));
    },
    async *read(name, signal) {
      yield* (await send({ method: 'GET', url: urlOf(name) }, signal)).body;
    },
    async remove(name, signal) {
      await textOf(await send({ method: 'DELETE', url: urlOf(name) }, signal));
    },
  };
}

/** Formats an S3 error response, such as `NoSuchBucket: The specified bucket does not exist (404)`. */
function describeS3Error(status: number, text: string): string {
  const [code, message] = ['Code', 'Message'].map((tag) => new RegExp(`<${tag}>([^<]*)</${tag}>`).exec(text)?.[1]);
  return `${[code, message].filter((part) => part).join(': ') || 'no reason given'} (${status})`;
}

async function textOf({ body }: HttpDownload): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of body) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}
