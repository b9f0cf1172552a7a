import { execFile, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** Content by path. */
export type SourceFiles = Readonly<Record<string, string>>;

export interface FluxSourceServer {
  readonly port: number;
  /**
   * Replaces the contents of `main` in http://…/git/REPOSITORY with the files. Returns the revision in Flux's format.
   */
  commit(repository: string, files: SourceFiles): Promise<string>;
  /** Pushes the files to oci://…/REPOSITORY as one artifact with that tag. Returns the revision in Flux's format. */
  push(repository: string, tag: string, files: SourceFiles): Promise<string>;
  /** Pushes the files as a Helm chart. They must be in a folder named after the chart. */
  pushChart(repository: string, version: string, files: SourceFiles): Promise<string>;
  stop(): Promise<void>;
}

/** Starts an empty git server and OCI registry on one loopback port. `stop` deletes their data. */
export async function startFluxSource(executable: string): Promise<FluxSourceServer> {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-flux-source-'));
  const { stdout: backend } = await git('--exec-path');
  const child = spawn(executable, [folder, join(backend.trim(), 'git-http-backend')], {
    cwd: folder,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const ended = once(child, 'exit');
  const [line] = (await once(createInterface(child.stdout), 'line')) as [string];
  const port = Number(line);

  /** Calls `use` with a temporary folder that holds only these files. */
  const withFiles = async <T>(files: SourceFiles, use: (tree: string) => Promise<T>): Promise<T> => {
    const tree = await mkdtemp(join(folder, 'tree-'));
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(tree, path)), { recursive: true });
      await writeFile(join(tree, path), content);
    }
    const result = await use(tree);
    await rm(tree, { recursive: true });
    return result;
  };

  const push = (repository: string, tag: string, files: SourceFiles, content: string) =>
    withFiles(files, async (tree) => {
      const flags = ['--sort=name', '--mtime=@0', '--owner=0', '--group=0', '--numeric-owner'];
      const layer = (
        await run('tar', ['-C', tree, ...flags, '-czf', '-', ...Object.keys(files)], { encoding: 'buffer' })
      ).stdout;
      const digest = await pushArtifact(`http://127.0.0.1:${port}/v2/${repository}`, tag, layer, content);
      return `${tag}@${digest}`;
    });

  return {
    port,
    commit: (repository, files) =>
      withFiles(files, async (tree) => {
        const bare = join(folder, repository);
        await git('init', '--quiet', '--bare', '--initial-branch=main', bare);
        const inTree = [`--git-dir=${bare}`, `--work-tree=${tree}`];
        await git(...inTree, 'add', '--all');
        await git(...inTree, 'commit', '--quiet', '--allow-empty', '--message=test');
        return `main@sha1:${(await git(...inTree, 'rev-parse', 'HEAD')).stdout.trim()}`;
      }),
    push: (repository, tag, files) => push(repository, tag, files, 'application/vnd.cncf.flux.content.v1.tar+gzip'),
    pushChart: (repository, version, files) =>
      push(repository, version, files, 'application/vnd.cncf.helm.chart.content.v1.tar+gzip'),
    async stop() {
      child.kill('SIGKILL');
      await ended;
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Runs git without the user's or the system's configuration. */
const git = (...args: string[]) =>
  run('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
    env: { PATH: process.env['PATH'], GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' },
  });

/** Pushes an artifact in the format of `flux push artifact`, using the OCI distribution API. */
async function pushArtifact(repository: string, tag: string, layer: Buffer, content: string): Promise<string> {
  const config = Buffer.from('{}');
  for (const blob of [config, layer]) {
    await send(`${repository}/blobs/uploads/?digest=${digestOf(blob)}`, 'POST', 'application/octet-stream', blob);
  }
  const mediaType = 'application/vnd.oci.image.manifest.v1+json';
  const describe = (type: string, blob: Buffer) => ({ mediaType: type, digest: digestOf(blob), size: blob.length });
  const manifest = Buffer.from(
    JSON.stringify({
      schemaVersion: 2,
      mediaType,
      config: describe('application/vnd.cncf.flux.config.v1+json', config),
      layers: [describe(content, layer)],
    }),
  );
  await send(`${repository}/manifests/${tag}`, 'PUT', mediaType, manifest);
  return digestOf(manifest);
}

const digestOf = (bytes: Buffer) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

async function send(url: string, method: string, contentType: string, body: Buffer): Promise<void> {
  const headers = { 'content-type': contentType };
  const answer = await fetch(url, { method, headers, body: new Uint8Array(body) });
  if (!answer.ok) throw new Error(`${method} ${url}: ${answer.status} ${await answer.text()}`);
}
