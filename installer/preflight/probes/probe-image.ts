import { faultFrom } from '../../../core/fault.ts';
import type { FetchHttp, HttpResult } from '../../../core/ports.ts';
import { loginOf } from '../../../core/rack-spec/keys/host-access.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { parseChallenge, parseToken } from '../../artifact/registry-challenge.ts';
import type { ImageAnswer } from './probes.ts';

/** The manifest media types that registries serve for a tag or digest. */
export const anyManifest = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ');

/**
 * Checks whether an image exists where a machine would pull it, mirrors first (OCI distribution spec, "Checking if
 * content exists in the registry"). Only a response counts: a registry that this computer cannot reach may still be
 * reachable from the machines. Never rejects.
 */
export async function probeImage(
  reference: string,
  registries: RackSpec['registries'],
  fetchAnswer: FetchHttp,
  signal: AbortSignal,
): Promise<ImageAnswer> {
  const { host, repository, version } = parseReference(reference);
  const answers: ImageAnswer[] = [];
  for (const base of endpointsOf(host, registries)) {
    const login = loginOf(registries?.hosts?.[URL.parse(base)?.host ?? '']);
    const basic = login && {
      authorization: `Basic ${Buffer.from(`${login.username}:${login.password}`).toString('base64')}`,
    };
    const answer = await probeAt(`${base}/${repository}/manifests/${version}`, basic, fetchAnswer, signal).catch(
      (thrown: unknown) => ({
        kind: 'not-probed' as const,
        why: faultFrom(thrown).message,
      }),
    );
    if (answer.kind === 'present') return answer;
    answers.push(answer);
  }
  // An endpoint that did not answer may have the image.
  const unknown = answers.findLast(({ kind }) => kind === 'not-probed');
  return unknown ?? answers.at(-1) ?? { kind: 'not-probed', why: 'no registry endpoint is allowed' };
}

/** Splits a reference such as `ghcr.io/siderolabs/installer:v1.13.9`. The default host is Docker Hub. */
export function parseReference(reference: string): { host: string; repository: string; version: string } {
  const [, path = '', tag = 'latest', digest] = /^(.*?)(?::([\w.-]+))?(?:@(.+))?$/.exec(reference) ?? [];
  const [first = '', ...rest] = path.split('/');
  const hasHost = rest.length > 0 && /[.:]|^localhost$/.test(first);
  return {
    host: hasHost ? first : 'docker.io',
    repository: hasHost ? rest.join('/') : rest.length === 0 ? `library/${path}` : path,
    version: digest ?? tag,
  };
}

/**
 * Returns the first host that a machine contacts to pull an image, and so must be able to resolve. It may be an IP
 * address.
 */
export function firstHostOf(reference: string, registries: RackSpec['registries']): string {
  const [place = ''] = endpointsOf(parseReference(reference).host, registries);
  return URL.parse(place)?.hostname ?? '';
}

/** The API roots that serve a registry's images, in the order in which they are tried. */
export function endpointsOf(host: string, registries: RackSpec['registries']): readonly string[] {
  const mirror = registries?.mirrors[host] ?? registries?.mirrors['*'];
  const endpoints = (mirror?.endpoints ?? []).map((endpoint) => {
    const base = endpoint.replace(/\/$/, '');
    return mirror?.overridePath === true || base.endsWith('/v2') ? base : `${base}/v2`;
  });
  const own = `https://${host === 'docker.io' ? 'registry-1.docker.io' : host}/v2`;
  return mirror === undefined || mirror.fallback ? [...endpoints, own] : endpoints;
}

type Login = { readonly authorization: string };

async function probeAt(
  url: string,
  login: Login | undefined,
  fetchAnswer: FetchHttp,
  signal: AbortSignal,
): Promise<ImageAnswer> {
  const head = (headers: Record<string, string>) =>
    fetchAnswer({ method: 'HEAD', url, headers: { accept: anyManifest, ...headers } }, signal);
  const first = await head({});
  const token = first.status === 401 ? await tokenFor(first, login, fetchAnswer, signal) : undefined;
  const credentials = token === undefined ? login : { authorization: `Bearer ${token}` };
  const answer = first.status === 401 && credentials !== undefined ? await head(credentials) : first;
  const digest = answer.headers['docker-content-digest'];
  if (answer.status === 200) return { kind: 'present', ...(digest === undefined ? {} : { digest }) };
  if (answer.status === 404) return { kind: 'missing', says: `${new URL(url).host} returned 404` };
  return { kind: 'not-probed', why: `${new URL(url).host} returned ${answer.status}` };
}

/** Fetches a token, which is anonymous without a login. */
async function tokenFor(
  { headers }: HttpResult,
  login: Login | undefined,
  fetchAnswer: FetchHttp,
  signal: AbortSignal,
): Promise<string | undefined> {
  const url = parseChallenge(headers['www-authenticate']);
  if (url === undefined) return undefined;
  const { status, text } = await fetchAnswer(
    { method: 'GET', url: url.href, ...(login && { headers: login }) },
    signal,
  );
  return status === 200 ? parseToken(text) : undefined;
}
