import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { CreateBucketCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { freePorts } from '../free-ports.ts';
import { installFromConda } from '../install-from-conda.ts';

export const credentials = { accessKeyId: 'operator', secretAccessKey: 'a/secret+with/symbols' };
export const bucketName = 'backups';
/** It also serves its buckets as host names below this domain. */
export const s3Domain = 's3.test';

/** Starts a real SeaweedFS S3 server on loopback with one bucket, and resolves once it stores objects. */
export async function startSeaweedFs(folder: string): Promise<{ readonly port: number; stop(): Promise<void> }> {
  const weed = join(await installFromConda('seaweedfs', '4.18'), 'bin/weed');
  const keys = [{ accessKey: credentials.accessKeyId, secretKey: credentials.secretAccessKey }];
  const config = join(folder, 's3.json');
  await writeFile(
    config,
    JSON.stringify({ identities: [{ name: 'operator', credentials: keys, actions: ['Admin'] }] }),
  );
  const names = ['s3', 'master', 'volume', 'filer'].flatMap((server) => [`${server}.port`, `${server}.port.grpc`]);
  const ports = await freePorts(names.length);
  const flags = [
    ...names.map((name, index) => `-${name}=${ports[index]}`),
    ...['-ip=127.0.0.1', '-master.telemetry=false', '-s3.port.iceberg=0', '-master.electionTimeout=1s'],
    ...[`-dir=${folder}`, '-volume.max=64', '-master.volumeSizeLimitMB=1024'],
    ...['-s3', `-s3.config=${config}`, `-s3.domainName=${s3Domain}`],
    ...[`-s3.localSocket=${folder}/s3.sock`, `-filer.localSocket=${folder}/filer.sock`],
  ];
  const server = spawn(weed, ['-logtostderr', 'server', ...flags], { stdio: 'ignore', env: { HOME: folder } });
  const [port = 0] = ports;
  const endpoint = `http://127.0.0.1:${port}`;
  const client = new S3Client({ endpoint, region: 'us-east-1', credentials, forcePathStyle: true, maxAttempts: 1 });
  const isReady = async () => {
    await client.send(new CreateBucketCommand({ Bucket: bucketName })).catch(() => undefined);
    const stored = client.send(new PutObjectCommand({ Bucket: bucketName, Key: 'ready', Body: 'yes' }));
    return stored.then(Boolean, () => false);
  };
  while (!(await isReady())) {
    if (server.exitCode !== null) throw new Error(`SeaweedFS exited with code ${server.exitCode}`);
    await setTimeout(250);
  }
  client.destroy();
  return {
    port,
    async stop() {
      if (server.kill('SIGKILL')) await once(server, 'exit');
    },
  };
}
