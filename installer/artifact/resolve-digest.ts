import { buffer } from 'node:stream/consumers';
import { load } from 'js-yaml';
import { type Artifact, chartMediaType, digList, digText } from '../../cluster/index.ts';
import type { FetchHttp, OpenHttp } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { anyManifest, probeImage } from '../preflight/probes/probe-image.ts';
import { basicAuthHeader, connectRegistry, type RegistryTarget } from './connect-registry.ts';
import { digestOf } from './encode-artifact.ts';

export interface DigestDeps {
  readonly spec: RackSpec;
  /** Sent only to the host of `platform.source.charts`. */
  readonly login?: RegistryTarget['login'];
  readonly fetchHttp: FetchHttp;
  readonly openHttp: OpenHttp;
}

/**
 * `packed` is set for a chart in a registry: the digest of the chart archive, which is what the upstream project
 * publishes.
 */
export type Resolved = { readonly digest: string; readonly packed?: string | undefined } | { readonly why: string };

/** Resolves an artifact's current digest from its registry, its Helm repository index or its content. Never rejects. */
export function resolveDigest(
  { kind, from }: Pick<Artifact, 'kind' | 'from'>,
  deps: DigestDeps,
  signal: AbortSignal,
): Promise<Resolved> {
  const resolve = from.startsWith('oci://')
    ? inRegistry
    : { image: ofImage, chart: inIndex, manifest: ofFile, provider: ofFile }[kind];
  return resolve(from, deps, signal).catch((thrown: unknown) => ({
    why: thrown instanceof Error ? thrown.message : String(thrown),
  }));
}

type Resolve = (from: string, deps: DigestDeps, signal: AbortSignal) => Promise<Resolved>;

const ofImage: Resolve = async (from, { spec, login, fetchHttp }, signal) => {
  const mirror = spec.platform?.source;
  const own = mirror && new URL(mirror.charts.replace('oci', mirror.insecure ? 'http' : 'https')).origin;
  const fetchAnswer: FetchHttp = (call) =>
    fetchHttp(
      new URL(call.url).origin === own ? { ...call, headers: { ...basicAuthHeader(login), ...call.headers } } : call,
      signal,
    );
  const found = await probeImage(from, spec.registries, fetchAnswer, signal);
  if (found.kind === 'present') return validDigest(found.digest);
  return { why: found.kind === 'missing' ? found.says : found.why };
};

const inRegistry: Resolve = async (from, { spec, login, openHttp }, signal) => {
  const [, url = '', tag = ''] = /^(.*):([^:]+)$/.exec(from) ?? [];
  const mirror = spec.platform?.source;
  const access =
    mirror && url.startsWith(`${mirror.charts}/`) ? { insecure: mirror.insecure, login } : { insecure: false };
  const fetchAnswer = connectRegistry({ url, ...access }, openHttp, signal);
  const call = {
    method: 'GET',
    url: `manifests/${tag.replaceAll('+', '_')}`,
    headers: { accept: anyManifest },
  } as const;
  const { bytes } = await fetchAnswer(call, [200]);
  const chart = digList(JSON.parse(bytes.toString()), 'layers').find(
    (one) => digText(one, 'mediaType') === chartMediaType,
  );
  return { digest: digestOf(bytes), packed: digText(chart, 'digest') };
};

const inIndex: Resolve = async (from, deps, signal) => {
  const [, repository = '', name = '', version] = /^(.*)\/([^/]+):([^:]+)$/.exec(from) ?? [];
  const index = load((await read(`${repository}/index.yaml`, deps, signal)).toString());
  const entry = digList(index, 'entries', name).find((one) => digText(one, 'version') === version);
  return validDigest(digText(entry, 'digest')?.replace(/^(sha256:)?/, 'sha256:'));
};

/** A kustomize folder in git and a provider outside a mirror are not single files. */
const ofFile: Resolve = async (from, deps, signal) =>
  /^https?:/.test(from) && !from.includes('?ref=')
    ? { digest: digestOf(await read(from, deps, signal)) }
    : { why: 'its digest can only be resolved in a mirror' };

const validDigest = (digest = ''): Resolved =>
  /^sha256:[0-9a-f]{64}$/.test(digest) ? { digest } : { why: 'no digest was returned' };

async function read(url: string, { openHttp }: DigestDeps, signal: AbortSignal): Promise<Buffer> {
  const { status, body } = await openHttp({ method: 'GET', url }, signal);
  const bytes = await buffer(body);
  if (status !== 200) throw new Error(`${url} returned status ${status}`);
  return bytes;
}
