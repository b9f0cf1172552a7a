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

/**
 * Connects to one repository of a registry. The credentials are sent only to the registry and to the token server that
 * it names.
 */
export function connectRegistry(
  { url, insecure, login }: RegistryTarget,
  openHttp: OpenHttp,
  signal: AbortSignal,
): RegistryRequest {
  const [host, ...repository] = url.replace(/^oci:\/\/|\/$/g, '').split('/');
  const server = host === 'docker.io' ? 'registry-1.docker.io' : host;
  const base = new URL(`${insecure ? 'http' : 'https'}://${server ?? ''}/v2/${repository.join('/')}/`);
  const basic = basicAuthHeader(login);
  let access = {};

  const send = async (call: HttpDownloadCall, to: URL, more: object) => {
    if (to.protocol !== 'https:' && !insecure)
      throw registryRefused({ url, why: `it refers to ${to.origin}, which does not use TLS` });
    const { body, ...answer } = await openHttp(
      { ...call, url: to.href, headers: { ...call.headers, ...more } },
      signal,
    );
    return { ...answer, bytes: await buffer(body) };
  };
  const authorize = async (challenge: string | undefined) => {
    const tokenUrl = parseChallenge(challenge);
    if (tokenUrl === undefined) return basic;
    const { status, bytes } = await send({ method: 'GET', url: tokenUrl.href }, tokenUrl, basic);
    const token = parseToken(bytes.toString());
    if (token === undefined)
      throw registryRefused({ url, why: `${tokenUrl.host} returned no token (status ${status})` });
    return { authorization: `Bearer ${token}` };
  };

  return async (call, expected) => {
    const to = new URL(call.url, base);
    const isOwn = to.origin === base.origin;
    let answer = await send(call, to, isOwn ? access : {});
    if (answer.status === 401 && isOwn) {
      access = await authorize(answer.headers['www-authenticate']);
      answer = await send(call, to, access);
    }
    const { status, headers, bytes } = answer;
    if (expected.includes(status)) return { status, bytes, location: new URL(headers['location'] ?? '', to).href };
    const [, detail = ''] = /"message": ?"([^"]{0,200})/.exec(bytes.toString()) ?? [];
    throw registryRefused({ url, why: `${call.method} ${to.pathname} returned ${status} ${detail}`.trim() });
  };
}

/** The HTTP Basic authorization header for a login. */
export const basicAuthHeader = (login: RegistryTarget['login']): Record<string, string> =>
  login === undefined
    ? {}
    : { authorization: `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}` };
