import { buffer } from 'node:stream/consumers';
import { defineFault } from '../../core/fault.ts';
import type { HttpDownloadCall, OpenHttp } from '../../core/ports.ts';
import { parseChallenge, parseToken } from './registry-challenge.ts';

export const registryRefused = defineFault<{ url: string; why: string }>('installer/registry-refused', {
  kind: 'operator',
  title: ({ url, why }) => `Request to the registry ${url} failed: ${why}`,
  state: () => 'The tag points to a complete artifact or to none, so Flux never sees a partial one.',
  remedy: () =>
    'Log in with an account that has push access, by docker login or RACKWRIGHT_REGISTRY_USER and RACKWRIGHT_REGISTRY_PASSWORD, then push again.',
});

export interface RegistryTarget {
  /** `oci://HOST/REPOSITORY` */
  readonly url: string;
  readonly insecure: boolean;
  /** The API root of a mirror to use instead of the host in `url`, such as `https://mirror.lab/v2`. */
  readonly api?: string;
  readonly login?: { readonly user: string; readonly password: string } | undefined;
}

/**
 * Sends a request; `call.url` is relative to the repository. Fault `installer/registry-refused` for a status that is
 * not in `expected`.
 */
export type RegistryRequest = (
  call: HttpDownloadCall,
  expected: readonly number[],
) => Promise<{ readonly status: number; readonly location: string; readonly bytes: Buffer }>;

/** Connects to one repository of a registry, for responses that fit into memory. */
export function connectRegistry(target: RegistryTarget, openHttp: OpenHttp, signal: AbortSignal): RegistryRequest {
  const { base, open } = openRepository(target, openHttp);
  return async (call, expected) => {
    const { status, headers, body } = await open(call, signal);
    const [to, bytes] = [new URL(call.url, base), await buffer(body)];
    if (expected.includes(status)) return { status, bytes, location: new URL(headers['location'] ?? '', to).href };
    const [, detail = ''] = /"message": ?"([^"]{0,200})/.exec(bytes.toString()) ?? [];
    const why = `${call.method} ${to.pathname} returned ${status} ${detail}`.trim();
    throw registryRefused({ url: target.url, why });
  };
}

/**
 * Returns a streaming client for one repository, which takes URLs relative to `base`. The credentials are sent only to
 * the registry and to the token server that it names.
 */
export function openRepository(
  { url, insecure, login, api }: RegistryTarget,
  openHttp: OpenHttp,
): { readonly base: URL; readonly open: OpenHttp } {
  const [host, ...repository] = url.replace(/^oci:\/\/|\/$/g, '').split('/');
  const server = host === 'docker.io' ? 'registry-1.docker.io' : host;
  const base = new URL(`${api ?? `${insecure ? 'http' : 'https'}://${server ?? ''}/v2`}/${repository.join('/')}/`);
  const basic = basicAuthHeader(login);
  let access = {};

  const send = async (call: HttpDownloadCall, to: URL, more: object, signal: AbortSignal) => {
    if (to.protocol !== 'https:' && !insecure)
      throw registryRefused({ url, why: `it refers to ${to.origin}, which does not use TLS` });
    return openHttp({ ...call, url: to.href, headers: { ...call.headers, ...more } }, signal);
  };
  const authorize = async (challenge: string | undefined, signal: AbortSignal) => {
    const tokenUrl = parseChallenge(challenge);
    if (tokenUrl === undefined) return basic;
    const { status, body } = await send({ method: 'GET', url: tokenUrl.href }, tokenUrl, basic, signal);
    const token = parseToken((await buffer(body)).toString());
    if (token === undefined)
      throw registryRefused({ url, why: `${tokenUrl.host} returned no token (status ${status})` });
    return { authorization: `Bearer ${token}` };
  };
  const open: OpenHttp = async (call, signal) => {
    const to = new URL(call.url, base);
    const isOwn = to.origin === base.origin;
    const answer = await send(call, to, isOwn ? access : {}, signal);
    if (answer.status !== 401 || !isOwn) return answer;
    await buffer(answer.body);
    access = await authorize(answer.headers['www-authenticate'], signal);
    return send(call, to, access, signal);
  };
  return { base, open };
}

/** The HTTP Basic authorization header for a login. */
export const basicAuthHeader = (login: RegistryTarget['login']): Record<string, string> =>
  login === undefined
    ? {}
    : { authorization: `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}` };
