import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { nodeNetwork } from '../../bin/adapters/host/node-network.ts';
import { rackText } from '../catalog/rack-text.ts';
import { digestOf, FakeUpstream } from '../fakes/fake-upstream.ts';
import { freePorts } from '../peers/free-ports.ts';

/**
 * `npm run bench:bundle [-- --images 20 --mib 1024 --clients 50 --rounds 2]`: peak memory of creating and serving a
 * bundle of that many images, and the throughput of pulling one of them, beside Debian's docker-registry. It needs twice
 * the bundle's size in the temporary directory. Exits with 1 if a target is missed.
 */
const number = (value: string) => ({ type: 'string', default: value }) as const;
const { values } = parseArgs({
  options: { images: number('20'), mib: number('1024'), clients: number('50'), rounds: number('2') },
});
const [images = 0, mib = 0, clients = 0, rounds = 0] = [values.images, values.mib, values.clients, values.rounds].map(
  Number,
);
const [layersPerImage, memoryLimitMiB] = [4, 300];

const folder = await mkdtemp(join(tmpdir(), 'rackwright-bench-'));
const program = resolve('dist/lib/rackwright.js');
const options = { cwd: folder, env: { PATH: process.env['PATH'], HOME: folder } };
const mebibyte = randomBytes(2 ** 20);
const upstream = new FakeUpstream();
/** The layers are generated on request, from the text that they start with. */
const layers = new Map<string, { readonly seed: string; readonly size: number }>();

async function* bytesOf(seed: string): AsyncGenerator<Uint8Array> {
  yield Buffer.from(seed);
  for (let at = 0; at < mib / layersPerImage; at += 1) yield mebibyte;
}

async function addImage(name: string): Promise<{ readonly reference: string; readonly digests: readonly string[] }> {
  const own: { mediaType: string; digest: string; size: number }[] = [];
  for (let index = 0; index < layersPerImage; index += 1) {
    const [seed, hash] = [`${name} ${index}`, createHash('sha256')];
    let size = 0;
    for await (const chunk of bytesOf(seed)) [size] = [size + chunk.length, hash.update(chunk)];
    const digest = `sha256:${hash.digest('hex')}`;
    layers.set(digest, { seed, size });
    own.push({ mediaType: 'application/vnd.oci.image.layer.v1.tar', digest, size });
  }
  const put = (mediaType: string, value: object) => {
    const bytes = Buffer.from(JSON.stringify(value));
    upstream.blobs.set(digestOf(bytes), { mediaType, bytes });
    return { mediaType, digest: digestOf(bytes), size: bytes.length };
  };
  const mediaType = 'application/vnd.oci.image.manifest.v1+json';
  const { digest } = put(mediaType, {
    schemaVersion: 2,
    mediaType,
    config: put('application/vnd.oci.image.config.v1+json', {}),
    layers: own,
  });
  return { reference: `bench.invalid/bench/${name}:1@${digest}`, digests: own.map((one) => one.digest) };
}

/** Runs a bundle command, and returns its peak memory in MiB and its duration in seconds. */
async function rackwright(...args: string[]): Promise<{ readonly peak: number; readonly seconds: number }> {
  const report = 'data:text/javascript,process.on("exit",()=>console.log(process.resourceUsage().maxRSS))';
  const start = performance.now();
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--import', report, program, 'bundle', ...args],
    options,
  );
  return { peak: Number(stdout.trim().split('\n').at(-1)) / 1024, seconds: (performance.now() - start) / 1000 };
}

const started: ChildProcess[] = [];
async function startServer(port: number, command: string, ...args: string[]): Promise<ChildProcess> {
  const child = spawn(command, args, { ...options, stdio: 'ignore' });
  started.push(child);
  while (!(await fetch(`http://127.0.0.1:${port}/v2/`).catch(() => false))) {
    if (child.exitCode !== null) throw new Error(`${command} exited`);
    await sleep(200);
  }
  return child;
}

const peakOf = async ({ pid }: ChildProcess) =>
  Number(/VmHWM:\s*(\d+)/.exec(await readFile(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;

/** User and system time so far. Unlike the throughput, it hardly depends on what else the computer does. */
async function cpuSecondsOf({ pid }: ChildProcess): Promise<number> {
  const fields = (await readFile(`/proc/${pid}/stat`, 'utf8')).replace(/^.*\) /s, '').split(' ');
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

/** Every client has its own address, as a node has, and pulls all layers. Returns MiB/s. */
async function pull(port: number, digests: readonly string[]): Promise<number> {
  const urls = digests.flatMap((digest) => [
    '-o',
    '/dev/null',
    `http://127.0.0.1:${port}/v2/bench/image-0/blobs/${digest}`,
  ]);
  const start = performance.now();
  const sizes = await Promise.all(
    Array.from({ length: clients }, async (_, at) => {
      const flags = ['--silent', '--fail', '--interface', `127.0.1.${at + 1}`, '--write-out', '%{size_download}\n'];
      return (await promisify(execFile)('curl', [...flags, ...urls], options)).stdout.trim().split('\n').map(Number);
    }),
  );
  const received = sizes.flat().reduce((sum, size) => sum + size, 0) / 2 ** 20;
  if (received < clients * mib) throw new Error(`received only ${received} MiB`);
  return received / ((performance.now() - start) / 1000);
}

const origin = await nodeNetwork.serveHttp({ address: '127.0.0.1', port: 0 }, async (request) => {
  const layer = layers.get(/sha256:\w+/.exec(request.path)?.[0] ?? '');
  return layer === undefined
    ? upstream.answer(request)
    : { status: 200, headers: { 'content-length': String(layer.size) }, body: bytesOf(layer.seed) };
});
try {
  const all: Awaited<ReturnType<typeof addImage>>[] = [];
  for (let index = 0; index < images; index += 1) all.push(await addImage(`image-${index}`));
  await writeFile(join(folder, 'uki.efi'), 'UKI');
  await copyFile('simulator/flux-install.yaml', join(folder, 'install.yaml'));
  const create = async (name: string, count: number) => {
    const airGap = { address: '10.0.0.2', images: all.slice(0, count).map(({ reference }) => reference) };
    const flux = {
      manifest: 'install.yaml',
      source: { kind: 'GitRepository', url: 'https://git.invalid/fleet', branch: 'main' },
    };
    await writeFile(
      join(folder, 'rack.yaml'),
      rackText({ talos: { version: 'v1.13.9' }, cluster: { cni: 'flannel' }, platform: undefined, flux, airGap }),
    );
    const measured = await rackwright(
      'create',
      name,
      '--cache=cache',
      `--mirror=http://127.0.0.1:${origin.local.port}`,
    );
    await rm(join(folder, 'cache'), { recursive: true });
    return measured;
  };
  const created = await create('large.bundle', images);
  console.log(
    `create, ${(images * mib) / 1024} GiB: ${Math.round(created.seconds)} s, peak ${Math.round(created.peak)} MiB`,
  );

  const [ownPort = 0, otherPort = 0] = await freePorts(2);
  const config = {
    version: '0.1',
    log: { level: 'error', accesslog: { disabled: true } },
    storage: { filesystem: { rootdirectory: join(folder, 'registry') } },
    http: { addr: `127.0.0.1:${otherPort}` },
  };
  await writeFile(join(folder, 'config.yml'), JSON.stringify(config));
  const other = await startServer(otherPort, 'docker-registry', 'serve', 'config.yml');
  await create('small.bundle', 1);
  await rackwright('push', 'small.bundle', `oci://127.0.0.1:${otherPort}`, '--insecure');
  const own = await startServer(
    ownPort,
    process.execPath,
    program,
    'bundle',
    'serve',
    'large.bundle',
    `--listen=127.0.0.1:${ownPort}`,
  );

  // The best round of each counts, so that neither pays for a cold page cache.
  let [ownRate, otherRate] = [0, 0];
  const idle = new Map([
    [own, await cpuSecondsOf(own)],
    [other, await cpuSecondsOf(other)],
  ]);
  const costOf = async (server: ChildProcess) =>
    `${(((await cpuSecondsOf(server)) - (idle.get(server) ?? 0)) / ((rounds * clients * mib) / 1024)).toFixed(2)} CPU-s/GiB`;
  for (let round = 0; round < rounds; round += 1) {
    otherRate = Math.max(otherRate, await pull(otherPort, all[0]?.digests ?? []));
    ownRate = Math.max(ownRate, await pull(ownPort, all[0]?.digests ?? []));
  }
  const [ownPeak, otherPeak] = [await peakOf(own), await peakOf(other)];
  console.log(`${clients} clients, ${mib} MiB each:`);
  console.log(
    `  docker-registry: ${Math.round(otherRate)} MiB/s, ${await costOf(other)}, peak ${Math.round(otherPeak)} MiB`,
  );
  console.log(
    `  bundle serve: ${Math.round(ownRate)} MiB/s (${(ownRate / otherRate).toFixed(2)} times), ${await costOf(own)}, peak ${Math.round(ownPeak)} MiB`,
  );
  if (ownRate < otherRate || Math.max(created.peak, ownPeak) >= memoryLimitMiB) process.exitCode = 1;
} finally {
  await Promise.all(started.map(async (child) => child.kill('SIGKILL') && once(child, 'exit')));
  await origin.close();
  await rm(folder, { recursive: true, force: true });
}
