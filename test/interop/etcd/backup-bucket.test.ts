import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Bucket } from '../../../agent/etcd/backup/bucket/bucket.ts';
import {
  copyToBucket,
  listBucketBackups,
  pruneBucketBackups,
} from '../../../agent/etcd/backup/bucket/copy-to-bucket.ts';
import { fetchBackup } from '../../../agent/etcd/backup/bucket/fetch-backup.ts';
import { openBucket } from '../../../agent/etcd/backup/bucket/open-bucket.ts';
import { nodeLargeFiles } from '../../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { openHttp } from '../../../bin/adapters/sockets/http/open-http.ts';
import { createAgeIdentity, encryptStream } from '../../../talos/index.ts';
import { pythonWith } from '../../peers/python-with.ts';

const { signal } = new AbortController();
const ports = { files: nodeFiles, largeFiles: nodeLargeFiles };
const snapshot = 'cluster/etcd-snapshot/testdata/one-member.db.gz';
let folder: string;
let server: ReturnType<typeof spawn>;
let login: { readonly keyId: string; readonly secret: string };
let endpoint: string;

/** moto's S3 server. After the requests that create the access key, it verifies signatures with Amazon's own code. */
const serve = `
import json, boto3
from botocore.config import Config
from moto.server import ThreadedMotoServer
server = ThreadedMotoServer(ip_address='127.0.0.1', port=0, verbose=False)
server.start()
url = 'http://%s:%s' % server.get_host_and_port()
def client(name):
    return boto3.client(name, endpoint_url=url, region_name='us-east-1', aws_access_key_id='a', aws_secret_access_key='b')
iam = client('iam')
iam.create_user(UserName='backups')
rule = {'Version': '2012-10-17', 'Statement': {'Effect': 'Allow', 'Action': 's3:*', 'Resource': '*'}}
iam.put_user_policy(UserName='backups', PolicyName='all', PolicyDocument=json.dumps(rule))
key = iam.create_access_key(UserName='backups')['AccessKey']
client('s3').create_bucket(Bucket='backups')
print(json.dumps({'endpoint': url, 'keyId': key['AccessKeyId'], 'secret': key['SecretAccessKey']}), flush=True)
import threading; threading.Event().wait()
`;

const bucketWith = (change: Partial<typeof login> = {}, name = 'backups'): Bucket =>
  openBucket(
    { endpoint, name, region: 'us-east-1' },
    { accessKeyId: login.keyId, secretAccessKey: change.secret ?? login.secret },
    openHttp,
  );

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'rackwright-bucket-'));
  server = spawn(pythonWith('moto.server') ?? 'python3', ['-c', serve], {
    env: { PATH: process.env['PATH'], INITIAL_NO_AUTH_ACTION_COUNT: '4' },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [line] = (await once(server.stdout ?? server, 'data')) as [Buffer];
  ({ endpoint, ...login } = JSON.parse(line.toString()) as typeof login & { endpoint: string });
});
afterAll(async () => {
  if (server.kill('SIGKILL')) await once(server, 'exit');
  await rm(folder, { recursive: true, force: true });
});

it('a third-party S3 server stores a backup, returns it intact, and is pruned by the retention rules', async () => {
  const identity = await createAgeIdentity();
  const { gunzipSync } = await import('node:zlib');
  const clear = gunzipSync(await readFile(snapshot));
  const bucket = bucketWith();
  for (const day of ['01', '02', '03']) {
    const path = join(folder, `rack-7-etcd-202603${day}T060000Z.db.age`);
    await writeFile(
      path,
      encryptStream(
        (async function* () {
          yield clear;
        })(),
        identity,
      ),
    );
    expect(await copyToBucket(path, bucket, signal, ports)).toBe(bucket.addressOf(path.slice(folder.length + 1)));
  }
  const [newest] = await listBucketBackups('rack-7', bucket, signal);
  await pruneBucketBackups({ rack: 'rack-7', bucket }, { count: 2 }, newest?.path ?? '', signal);
  const left = await listBucketBackups('rack-7', bucket, signal);
  expect(left.map(({ takenAt }) => takenAt.slice(0, 10))).toEqual(['2026-03-03', '2026-03-02']);

  // The newest backup is now corrupt; the previous one is intact.
  await bucket.remove(newest?.name ?? '', signal);
  const damaged = join(folder, newest?.name ?? '');
  await writeFile(damaged, (await readFile(damaged)).subarray(0, -9));
  await copyToBucket(damaged, bucket, signal, ports);
  const home = await mkdtemp(join(folder, 'home-'));
  const skipped: string[] = [];
  const onCorrupt = (address: string) => void skipped.push(address);
  const fetched = await fetchBackup(
    { rack: 'rack-7', bucket, folder: home, identities: [identity], signal, onCorrupt },
    ports,
  );
  expect(skipped).toEqual([newest?.path]);
  expect(fetched).toMatchObject({ path: join(home, 'rack-7-etcd-20260302T060000Z.db.age'), revision: 8 });
});

it('reports the server’s error when an upload is refused', async () => {
  const path = join(folder, 'rack-7-etcd-20260401T060000Z.db.age');
  await writeFile(path, 'sealed');
  const copy = (bucket: Bucket) => copyToBucket(path, bucket, signal, ports);
  await expect(copy(bucketWith({ secret: 'wrong' }))).rejects.toMatchObject({
    code: 'agent/bucket-refused',
    message: expect.stringContaining('SignatureDoesNotMatch') as string,
  });
  await expect(copy(bucketWith({}, 'elsewhere'))).rejects.toThrow(/NoSuchBucket/);
});
