import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { S3Client } from '@aws-sdk/client-s3';
import type { AwsCredentials, HttpDownloadCall, OpenHttp } from '../../../../core/ports.ts';
import type { BucketSettings } from '../../../../core/rack-spec/keys/backups.ts';

/** The parts of the SDK's HTTP request that are used here. */
interface SdkRequest {
  readonly method: HttpDownloadCall['method'];
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly path: string;
  readonly query?: Readonly<Record<string, string | null>>;
  readonly headers: Record<string, string>;
  readonly body?: string | Uint8Array<ArrayBuffer>;
}

/** Creates an S3 client that sends its requests through `openHttp`, so that it uses the same proxy and CAs. */
export function createS3Client(
  { endpoint, region, addressing }: BucketSettings,
  credentials: AwsCredentials,
  openHttp: OpenHttp,
  signal: AbortSignal,
): S3Client {
  const client = new S3Client({
    endpoint,
    region,
    credentials: { ...credentials },
    forcePathStyle: addressing !== 'virtual-hosted',
    maxAttempts: 5,
    // Content-MD5 is sent in place of the SDK's default CRC32 headers, which many S3 servers reject.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    expectContinueHeader: false,
    defaultsMode: 'standard',
    requestHandler: { handle: (request: SdkRequest) => send(request, openHttp, signal) },
  });
  // A bucket with Object Lock refuses an upload without a checksum.
  client.middlewareStack.add(
    (next) => (args) => {
      const { method, headers, body = '' } = args.request as SdkRequest;
      if (method === 'PUT') headers['content-md5'] = createHash('md5').update(body).digest('base64');
      return next(args);
    },
    { step: 'build' },
  );
  return client;
}

async function send(request: SdkRequest, openHttp: OpenHttp, signal: AbortSignal): Promise<object> {
  const { method, protocol, hostname, port, path, query = {}, headers, body } = request;
  const search = Object.entries(query).map(([name, value]) => `${name}=${encodeURIComponent(value ?? '')}`);
  const url = `${protocol}//${hostname}${port === undefined ? '' : `:${port}`}${path}${search.length > 0 ? '?' : ''}${search.join('&')}`;
  const content = typeof body === 'string' ? { body } : body && { bytes: body };
  try {
    const response = await openHttp({ method, url, headers, ...content, isSingleAttempt: true }, signal);
    const stream = Readable.from(response.body, { objectMode: false });
    return { response: { statusCode: response.status, headers: response.headers, body: stream } };
  } catch (thrown) {
    // This mark tells the SDK to retry.
    throw signal.aborted || !isTransportFailure(thrown) ? thrown : Object.assign(thrown, { $retryable: {} });
  }
}

export const isTransportFailure = (thrown: unknown): thrown is Error =>
  thrown instanceof Error && 'code' in thrown && thrown.code === 'platform/http-unanswered';
