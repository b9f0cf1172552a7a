import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ListObjectsV2Command, PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { dig, digList, digText, type KubeObject } from '../../../cluster/index.ts';
import { installFromConda } from '../install-from-conda.ts';
import { bucketName, credentials, startSeaweedFs } from '../s3/start-seaweedfs.ts';

type Texts = Readonly<Record<string, string>>;

export interface JobRunner {
  /** Runs the containers of a CronJob as local processes and returns their output. `stubs` are scripts by program name. */
  run(cronJob: KubeObject, stubs: Texts, env?: Texts): Promise<string>;
  put(key: string): Promise<unknown>;
  list(prefix: string): Promise<readonly string[]>;
  stop(): Promise<void>;
}

/** Starts a bucket for the backup jobs of services. Every Secret except that of the bucket has the value `secret`. */
export async function startJobRunner(): Promise<JobRunner> {
  const tools = [await installFromConda('restic', '0.18.1'), await installFromConda('rclone', '1.73.3')];
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-jobs-'));
  const server = await startSeaweedFs(folder);
  const endpoint = `http://127.0.0.1:${server.port}`;
  const client = new S3Client({ endpoint, region: 'us-east-1', credentials, forcePathStyle: true });
  const secretS3 = {
    endpoint,
    region: '',
    accessKeyID: credentials.accessKeyId,
    accessSecretKey: credentials.secretAccessKey,
  };
  const bucketInfo = JSON.stringify({ spec: { bucketName, secretS3 } });
  return {
    async run(cronJob, stubs, more = {}) {
      const work = await mkdtemp(join(folder, 'work-'));
      for (const [name, script] of Object.entries(stubs))
        await writeFile(join(work, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
      const path = [work, ...tools.map((prefix) => join(prefix, 'bin')), process.env['PATH']].join(':');
      const pod = dig(cronJob, 'spec', 'jobTemplate', 'spec', 'template', 'spec');
      let output = '';
      for (const container of [...digList(pod, 'initContainers'), ...digList(pod, 'containers')]) {
        const given = digList(container, 'env').map(
          (one) => [digText(one, 'name') ?? '', digText(one, 'value') ?? 'secret'] as const,
        );
        const env = {
          ...Object.fromEntries(given),
          BUCKET_INFO: bucketInfo,
          WORK: work,
          HOME: work,
          PATH: path,
          ...more,
        };
        const [shell = '', ...args] = digList(container, 'command').map(String);
        output += (await promisify(execFile)(shell, args, { env })).stdout;
      }
      return output;
    },
    put: (key) => client.send(new PutObjectCommand({ Bucket: bucketName, Key: key, Body: 'x' })),
    async list(prefix) {
      const { Contents: found = [] } = await client.send(
        new ListObjectsV2Command({ Bucket: bucketName, Prefix: prefix }),
      );
      return found.map(({ Key: key = '' }) => key.slice(prefix.length));
    },
    async stop() {
      client.destroy();
      await server.stop();
      await rm(folder, { recursive: true });
    },
  };
}
