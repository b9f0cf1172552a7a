import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import { dump, load } from 'js-yaml';
import { extract } from 'tar-stream';
import { chartMediaType, digList, digText } from '../../../cluster/index.ts';
import { tarOf } from '../../../pxe/index.ts';
import { downloadBlob } from './download-blobs.ts';
import type { FetchDeps } from './fetch-deps.ts';
import { pullManifests } from './pull-manifests.ts';
import { readUrl } from './wrap-files.ts';

export interface ChartName {
  readonly repository: string;
  readonly name: string;
  readonly version: string;
}

/** Splits `REPOSITORY/NAME:VERSION`. */
export function parseChartReference(reference: string): ChartName {
  const [, repository = '', name = '', version = ''] = /^(.*)\/([^/]+):([^:]+)$/.exec(reference) ?? [];
  return { repository, name, version };
}

/** Downloads a packaged chart from a Helm repository or a registry. It must have `digest`, or else that of the index. */
export async function fetchChart(chart: ChartName, deps: FetchDeps, digest?: string): Promise<Buffer> {
  const { repository, name, version } = chart;
  const cached = digest === undefined ? undefined : await deps.store.read(digest);
  if (cached !== undefined) return cached;
  if (repository.startsWith('oci://')) return pullChart(`${repository}/${name}:${version}`, deps, digest);
  const base = `${repository.replace(/\/$/, '')}/`;
  const index = load((await readUrl(`${base}index.yaml`, deps)).toString());
  const listed = digList(index, 'entries', name).find((one) => digText(one, 'version') === version);
  const [url] = digList(listed, 'urls').map(String);
  if (url === undefined) throw new Error(`${base}index.yaml does not list ${name} ${version}`);
  if (url.startsWith('oci://')) return pullChart(url, deps, digest);
  return readUrl(new URL(url, base).href, deps, digest ?? digText(listed, 'digest')?.replace(/^(sha256:)?/, 'sha256:'));
}

async function pullChart(reference: string, deps: FetchDeps, packed: string | undefined): Promise<Buffer> {
  const { blobs } = await pullManifests({ name: reference, reference, packed }, deps);
  const layer = blobs.find(({ mediaType }) => mediaType === chartMediaType);
  if (layer === undefined) throw new Error(`${reference} is not a Helm chart`);
  if (!(await deps.store.verify(layer))) await downloadBlob(layer, deps);
  return buffer(deps.store.stream(layer.digest, 0, layer.size));
}

/**
 * Packages a chart that is a folder of a git repository, with its dependencies, as Flux does. The repository must offer
 * archives at `/archive/REVISION.tar.gz`, as GitHub and Gitea do.
 */
export async function packageGitChart(
  { repository, name, version }: ChartName,
  { folder, commit }: { readonly folder: string; readonly commit: string | undefined },
  deps: FetchDeps,
): Promise<Buffer> {
  const files = await filesUnder(folder, await readUrl(`${repository}/archive/${commit ?? version}.tar.gz`, deps));
  const readYaml = (path: string) => (files.has(path) ? (load(String(files.get(path))) as object) : undefined);
  const metadata = readYaml('Chart.yaml');
  if (metadata === undefined) throw new Error(`${folder} has no Chart.yaml`);
  files.set('Chart.yaml', Buffer.from(dump({ ...metadata, version })));
  for (const one of digList(readYaml('Chart.lock') ?? metadata, 'dependencies')) {
    const [from = '', of = '', at = ''] = ['repository', 'name', 'version'].map((key) => digText(one, key));
    const isVendored = [...files.keys()].some(
      (path) => path.startsWith(`charts/${of}/`) || path === `charts/${of}-${at}.tgz`,
    );
    if (!isVendored)
      files.set(`charts/${of}-${at}.tgz`, await fetchChart({ repository: from, name: of, version: at }, deps));
  }
  return gzipSync(await tarOf([...files].map(([path, bytes]) => [`${name}/${path}`, bytes] as const)));
}

async function filesUnder(folder: string, archive: Buffer): Promise<Map<string, Buffer>> {
  const [files, members] = [new Map<string, Buffer>(), extract()];
  members.end(gunzipSync(archive));
  for await (const member of members) {
    const [bytes, path] = [await buffer(member), member.header.name.replace(/^[^/]+\//, '')];
    if (member.header.type === 'file' && path.startsWith(`${folder}/`)) files.set(path.slice(folder.length + 1), bytes);
  }
  return files;
}
