import { execFile } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { type KubeObject, parseManifests } from '../../../cluster/index.ts';
import { buildGo } from '../build-go.ts';

const run = promisify(execFile);
const directory = 'flux-controllers';

/** They share one module file, so that common dependencies are compiled once. */
const names = ['source-controller', 'kustomize-controller', 'helm-controller'];

export interface FluxPrograms {
  /** The paths of the real Flux controllers, by name. */
  readonly controllers: ReadonlyMap<string, string>;
  /** Their CRDs as released, including schemas and defaults. */
  readonly definitions: readonly KubeObject[];
  /** Their Deployments, as shipped in their modules. */
  readonly deployments: readonly KubeObject[];
  /** The path of a registry and git server for them to fetch from. */
  readonly source: string;
}

/** Builds the unmodified source, kustomize and helm controllers of Flux 2.9 from their own modules. */
export async function buildFlux(): Promise<FluxPrograms> {
  const controllers = new Map<string, string>();
  const definitions: KubeObject[] = [];
  const deployments: KubeObject[] = [];
  // Built in sequence, so that each build reuses the dependencies of the previous one.
  for (const name of names) {
    const program = `github.com/fluxcd/${name}`;
    controllers.set(name, await buildGo(directory, { program }));
    const config = join(await folderOf(program), 'config');
    definitions.push(...(await objectsIn(join(config, 'crd/bases'))));
    deployments.push(...(await objectsIn(join(config, 'manager'), /^deployment/)));
  }
  return { controllers, definitions, deployments, source: await buildGo(directory) };
}

async function folderOf(module: string): Promise<string> {
  const { stdout } = await run('go', ['mod', 'download', '-json', module], {
    cwd: resolve('test/peers', directory),
    env: { ...process.env, GOTOOLCHAIN: 'local', GOWORK: 'off', GOFLAGS: '' },
  });
  return (JSON.parse(stdout) as { Dir: string }).Dir;
}

async function objectsIn(folder: string, names = /\.yaml$/): Promise<KubeObject[]> {
  const files = (await readdir(folder)).filter((file) => names.test(file)).sort();
  const texts = await Promise.all(files.map(async (file) => readFile(join(folder, file), 'utf8')));
  return texts.flatMap((text, at) => parseManifests(text, files[at] ?? folder));
}
