import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import {
  CreateBucketCommand,
  GetObjectRetentionCommand,
  PutObjectLockConfigurationCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { copyToBucket } from '../../../agent/etcd/backup/bucket/copy-to-bucket.ts';
import { fetchBackup } from '../../../agent/etcd/backup/bucket/fetch-backup.ts';
import { openBucket } from '../../../agent/etcd/backup/bucket/open-bucket.ts';
import { nodeLargeFiles } from '../../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { createHttpClient } from '../../../bin/adapters/sockets/http/open-http.ts';
import { createAgeIdentity, encryptStream } from '../../../talos/index.ts';
import { bucketName, credentials, s3Domain, startSeaweedFs } from './start-seaweedfs.ts';

const { signal } = new AbortController();
const ports = { files: nodeFiles, largeFiles: nodeLargeFiles };
let folder: string;
let seaweed: Awaited<ReturnType<typeof startSeaweedFs>>;

/** Chooses what goes wrong with a request on its way to the server. */
let inject: (request: IncomingMessage) => 'slow-down' | 'reset' | 'cut' | undefined;
let seen: { method: string; url: URL; headers: IncomingMessage['headers']; md5: string }[];

/** The HTTP_PROXY of the client under test. It forwards every host name to SeaweedFS. */
const proxy = createServer((incoming, response) => {
  void buffer(incoming).then((body) => {
    const { method = '', headers } = incoming;
    const url = new URL(incoming.url ?? '');
    seen.push({ method, url, headers, md5: createHash('md5').update(body).digest('base64') });
    const fault = inject(incoming);
    if (fault === 'reset') response.destroy();
    else if (fault === 'slow-down') response.writeHead(503).end('<Error><Code>SlowDown</Code></Error>');
    else
      request({ host: '127.0.0.1', port: seaweed.port, method, headers, path: url.pathname + url.search }, (answer) => {
        response.writeHead(answer.statusCode ?? 502, answer.headers);
        void buffer(answer).then((bytes) => {
          if (fault === 'cut') response.write(bytes.subarray(0, bytes.length >> 1), () => response.destroy());
          else response.end(bytes);
        });
      }).end(body);
  });
});

function bucket(addressing?: 'virtual-hosted', sessionToken?: string, name = bucketName) {
  const openHttp = createHttpClient({ env: { HTTP_PROXY: `127.0.0.1:${(proxy.address() as AddressInfo).port}` } });
  const settings = { endpoint: `http://${s3Domain}`, name, region: 'us-east-1', addressing };
  return openBucket(settings, { ...credentials, ...(sessionToken && { sessionToken }) }, openHttp);
}

/** Injects the faults one after another into the requests of a method whose URL contains `part`. */
function failInTurn(method: string, part: string, ...faults: ReturnType<typeof inject>[]) {
  inject = (incoming) => (incoming.method === method && incoming.url?.includes(part) ? faults.shift() : undefined);
  return faults;
}

async function upload(name: string, content: Parameters<typeof writeFile>[1], to = bucket()) {
  await writeFile(join(folder, name), content);
  return copyToBucket(join(folder, name), to, signal, ports);
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'rackwright-s3-'));
  seaweed = await startSeaweedFs(await mkdtemp(join(folder, 'server-')));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
});
beforeEach(() => {
  [inject, seen] = [() => undefined, []];
});
afterAll(async () => {
  proxy.closeAllConnections();
  proxy.close();
  await seaweed.stop();
  await rm(folder, { recursive: true, force: true });
});

describe('an upload to SeaweedFS', () => {
  it('goes in parts, each with its Content-MD5, and survives a 503 and a lost connection', async () => {
    const left = failInTurn('PUT', 'partNumber=2', 'slow-down', 'reset');
    await upload('large', randomBytes(20 * 2 ** 20));
    const puts = seen.filter(({ method }) => method === 'PUT');
    expect(puts.map(({ url }) => url.searchParams.get('partNumber')).toSorted()).toEqual(['1', '2', '2', '2', '3']);
    expect(puts.map(({ headers }) => headers['content-md5'])).toEqual(puts.map(({ md5 }) => md5));
    expect(left).toEqual([]);
  });

  it('is retained by a bucket with Object Lock', async () => {
    const endpoint = `http://127.0.0.1:${seaweed.port}`;
    const admin = new S3Client({ endpoint, region: 'us-east-1', credentials, forcePathStyle: true });
    const Bucket = 'locked';
    await admin.send(new CreateBucketCommand({ Bucket, ObjectLockEnabledForBucket: true }));
    const Rule = { DefaultRetention: { Mode: 'COMPLIANCE', Days: 1 } } as const;
    await admin.send(
      new PutObjectLockConfigurationCommand({
        Bucket,
        ObjectLockConfiguration: { ObjectLockEnabled: 'Enabled', Rule },
      }),
    );
    await upload('retained', 'content', bucket(undefined, undefined, Bucket));
    expect(seen.find(({ method }) => method === 'PUT')?.headers).toHaveProperty('content-md5');
    expect(await admin.send(new GetObjectRetentionCommand({ Bucket, Key: 'retained' }))).toMatchObject({
      Retention: { Mode: 'COMPLIANCE' },
    });
    admin.destroy();
  });

  it('puts the bucket into the host name with virtual-hosted addressing', async () => {
    await upload('hosted', 'content', bucket('virtual-hosted'));
    expect(new Set(seen.map(({ url }) => url.host + url.pathname))).toEqual(new Set(['backups.s3.test/hosted']));
    expect(await bucket().names('hosted', signal)).toEqual(['hosted']);
  });

  it('sends a session token', async () => {
    // SeaweedFS has not issued this token.
    await expect(upload('token', 'content', bucket(undefined, 'a-token'))).rejects.toMatchObject({
      code: 'agent/bucket-refused',
    });
    expect(seen[0]?.headers['x-amz-security-token']).toBe('a-token');
  });
});

describe('fetchBackup', () => {
  const [older, newer] = ['rack-7-etcd-20261101T060000Z.db.age', 'rack-7-etcd-20261225T060000Z.db.age'];
  let identity: string;
  const fetchInto = (home: string) => {
    const onCorrupt = (address: string) => expect.fail(`${address} is not corrupt`);
    return fetchBackup(
      { rack: 'rack-7', bucket: bucket(), folder: home, identities: [identity], signal, onCorrupt },
      ports,
    );
  };

  beforeAll(async () => {
    inject = () => undefined;
    identity = await createAgeIdentity();
    const snapshot = gunzipSync(await readFile('cluster/etcd-snapshot/testdata/one-member.db.gz'));
    for (const name of [older, newer]) await upload(name, encryptStream(Readable.from([snapshot]), identity));
  });

  it('returns the newest backup after a 503 and two cut downloads', async () => {
    const left = failInTurn('GET', newer, 'slow-down', 'cut', 'cut');
    const home = await mkdtemp(join(folder, 'home-'));
    expect(await fetchInto(home)).toMatchObject({ path: join(home, newer) });
    expect([left, seen.at(-1)?.headers.range]).toEqual([[], expect.stringMatching(/^bytes=[1-9]/)]);
  });

  it.each([
    ['slow-down', 'agent/bucket-unwell'],
    ['reset', 'platform/http-unanswered'],
  ] as const)('fails and takes no older backup when every request meets a %s', async (fault, code) => {
    inject = ({ url }) => (url?.includes(newer) ? fault : undefined);
    const home = await mkdtemp(join(folder, 'home-'));
    await expect(fetchInto(home)).rejects.toMatchObject({ code });
    expect(await readdir(home)).toEqual([]);
  });
});
