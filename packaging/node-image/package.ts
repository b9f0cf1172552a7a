import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildRootfs, entrypoint } from './build-rootfs.ts';
import { writeImage } from './write-image.ts';

/** `npm run package` writes the node agent image for this host's architecture to dist/node-agent. */
const architectures: Readonly<Record<string, string>> = { x64: 'amd64', arm64: 'arm64' };
const folder = join('dist', 'node-agent');
const root = await mkdtemp(join(tmpdir(), 'rackwright-image-'));
try {
  const { version } = JSON.parse(await readFile('package.json', 'utf8')) as { version: string };
  const packages = await buildRootfs(root);
  const digest = await writeImage(folder, {
    ...{ root, entrypoint, tag: version, architecture: architectures[process.arch] ?? process.arch },
    labels: {
      'org.opencontainers.image.version': version,
      'org.opencontainers.image.description': packages.join(', '),
    },
  });
  console.log(`Wrote the node agent image to ${folder} (${digest}).`);
  console.log(
    `Push it to your registry with: skopeo copy oci:${folder}:${version} docker://REGISTRY/rackwright/node-agent:${version}`,
  );
} finally {
  await rm(root, { recursive: true, force: true });
}
