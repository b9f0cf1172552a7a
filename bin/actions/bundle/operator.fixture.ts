import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { HttpDownloadCall, OpenHttp, RunProgram } from '../../../core/ports.ts';
import { openBundle } from '../../../installer/bundle/archive/open-bundle.ts';
import { rackText } from '../../../test/catalog/rack-text.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { digestOf, FakeUpstream } from '../../../test/fakes/fake-upstream.ts';
import { nodeLargeFiles } from '../../adapters/files/large-files.ts';
import { nodeFiles } from '../../adapters/files/node-files.ts';
import { runCli } from '../../run-cli.ts';

interface Item {
  readonly kind: string;
  readonly name: string;
  readonly reference: string;
  readonly component: string;
}

const plain = {
  talos: { version: 'v1.13.9' },
  cluster: { cni: 'flannel' },
  platform: undefined,
  flux: { manifest: 'install.yaml', source: { kind: 'GitRepository', url: 'https://git.lab/fleet', branch: 'main' } },
};

/** An operator with a rack file in a real folder, and an internet that consists of `upstream` and `web`. */
export async function operator(keys: object = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwright-bundle-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const at = (name: string) => join(folder, name);
  const setRack = (more: object) => writeFileSync(at('rack.yaml'), rackText({ ...plain, ...keys, ...more }));
  setRack({});
  writeFileSync(at('uki.efi'), 'UKI');
  copyFileSync('simulator/flux-install.yaml', at('install.yaml'));
  const [upstream, web, calls] = [new FakeUpstream(), new Map<string, Uint8Array | string>(), [] as HttpDownloadCall[]];
  await upstream.writeLayout(at('image'));
  const faults = { alter: (_call: HttpDownloadCall, bytes: Uint8Array): Uint8Array => bytes };
  const openHttp: OpenHttp = async (call) => {
    calls.push(call);
    const { pathname: path } = new URL(call.url);
    const page =
      path === '/schematics'
        ? JSON.stringify({ id: digestOf(Buffer.from(call.body ?? '')).slice(7) })
        : web.get(call.url);
    const { status, headers, body } = path.startsWith('/v2/')
      ? await upstream.answer({ path, headers: call.headers ?? {} })
      : {
          status: page === undefined ? 404 : call.method === 'POST' ? 201 : 200,
          headers: {},
          body: Buffer.from(page ?? ''),
        };
    return {
      status,
      headers,
      body: ReadableStream.from([faults.alter(call, (body ?? Buffer.alloc(0)) as Uint8Array)]),
    };
  };
  const runProgram: RunProgram = async ({ argv, onOutput }) => {
    onOutput?.(`# ${argv.join(' ')}\n`, () => undefined);
    return { exitCode: 0, output: '' };
  };
  const run = async (...argv: string[]) => {
    const world = new CliWorld();
    const clock = { now: () => world.clock.now(), monotonic: () => 0, sleep: async () => undefined };
    const own = {
      files: nodeFiles,
      largeFiles: nodeLargeFiles,
      openHttp,
      runProgram,
      env: { HOME: folder },
      workingDirectory: folder,
    };
    return {
      exitCode: await runCli(['bundle', ...argv], Object.assign(Object.create(world) as CliWorld, own, { clock })),
      ...world.said,
    };
  };
  const list = async (...flags: string[]) =>
    (JSON.parse((await run('list', '-o', 'json', ...flags)).out) as { items: Item[] }).items;
  const lock = () =>
    JSON.parse(readFileSync(at('rackwright.lock'), 'utf8')) as {
      digests: Record<string, string>;
      talosImages?: object;
    };
  return {
    at,
    setRack,
    upstream,
    web,
    calls,
    faults,
    run,
    list,
    lock,
    create: (...argv: string[]) => run('create', ...argv, '--image', 'image'),
    open: async (name: string) => {
      const bundle = await openBundle(at(name), nodeFiles);
      onTestFinished(() => bundle.close());
      return bundle;
    },
  };
}
