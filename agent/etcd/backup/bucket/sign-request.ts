import { createHash, createHmac } from 'node:crypto';
import type { BucketCredentials } from '../../../../rack/memory/secrets/bucket-credentials.ts';

export interface BucketRequest {
  readonly method: 'GET' | 'PUT' | 'DELETE';
  readonly url: URL;
  /** SHA-256 of the body in lower-case hex; the hash of the empty string if there is no body. */
  readonly bodySha256: string;
}

/**
 * Returns the AWS Signature Version 4 headers, which cover the method, path, query and body. The server rejects a body
 * that does not match its SHA-256.
 */
export function signRequest(
  { method, url, bodySha256 }: BucketRequest,
  { keyId, secret }: BucketCredentials,
  { region, at }: { readonly region: string; readonly at: Date },
): Readonly<Record<string, string>> {
  const time = at.toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const scope = `${time.slice(0, 8)}/${region}/s3/aws4_request`;
  const signed = { host: url.host, 'x-amz-content-sha256': bodySha256, 'x-amz-date': time };
  const names = Object.keys(signed).join(';');
  const lines = Object.entries(signed).map(([name, value]) => `${name}:${value}\n`);
  const canonical = [method, url.pathname, queryOf(url), lines.join(''), names, bodySha256].join('\n');
  const toSign = ['AWS4-HMAC-SHA256', time, scope, createHash('sha256').update(canonical).digest('hex')].join('\n');
  const key = scope.split('/').reduce<Buffer | string>((before, part) => mac(before, part), `AWS4${secret}`);
  const { host: _, ...sent } = signed;
  return {
    ...sent,
    authorization: `AWS4-HMAC-SHA256 Credential=${keyId}/${scope}, SignedHeaders=${names}, Signature=${mac(key, toSign).toString('hex')}`,
  };
}

const mac = (key: Buffer | string, text: string): Buffer => createHmac('sha256', key).update(text).digest();

/** The canonical query string: sorted by name and escaped per RFC 3986. */
const queryOf = ({ searchParams }: URL): string =>
  [...searchParams]
    .map((pair) => pair.map(escape3986).join('='))
    .toSorted()
    .join('&');

const escape3986 = (text: string) =>
  encodeURIComponent(text).replaceAll(/[!'()*]/g, (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`);
