import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { copyToBucket } from '../../agent/etcd/backup/bucket/copy-to-bucket.ts';
import { openBucket } from '../../agent/etcd/backup/bucket/open-bucket.ts';
import { nodeFiles } from '../../bin/adapters/files/node-files.ts';
import { openHttp } from '../../bin/adapters/sockets/http/open-http.ts';
import { bucketName, credentials, startSeaweedFs } from '../peers/s3/start-seaweedfs.ts';

/** `npm run bench:s3`: peak memory of uploading a backup to SeaweedFS and reading it back, for two sizes in one run. */
const folder = await mkdtemp(join(tmpdir(), 'rackwright-bench-'));
const server = await startSeaweedFs(folder);
try {
  const settings = { endpoint: `http://127.0.0.1:${server.port}`, name: bucketName, region: 'us-east-1' };
  const bucket = openBucket(settings, credentials, openHttp);
  const mebibyte = randomBytes(2 ** 20);
  let firstPeak: number | undefined;
  for (const sizeMiB of [256, 2048]) {
    const path = join(folder, `backup-${sizeMiB}`);
    await writeFile(path, Array<Buffer>(sizeMiB).fill(mebibyte));
    await copyToBucket(path, bucket, new AbortController().signal, { files: nodeFiles });
    const peak = process.resourceUsage().maxRSS / 1024;
    firstPeak ??= peak;
    console.log(`${sizeMiB} MiB: peak ${Math.round(peak)} MiB, ${(peak / firstPeak).toFixed(2)} times the first`);
  }
} finally {
  await server.stop();
  await rm(folder, { recursive: true, force: true });
}
