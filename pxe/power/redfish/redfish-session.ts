import type { FetchPinned, HttpResult, PinnedCall } from '../../../core/ports.ts';
import type { PowerLogin } from '../machine-power.ts';
import { loginRefused } from '../power-faults.ts';

export interface RedfishTarget {
  readonly address: string;
  readonly port: number;
  /** See `PinnedCall`. */
  readonly certificate: string | undefined;
  readonly login: PowerLogin;
  /** Names the BMC in messages. */
  readonly by: string;
}

type Request = Pick<PinnedCall, 'method' | 'headers' | 'body'>;

/** Sends one authenticated request. Fault `pxe/power-login-refused`. */
export type SendRedfish = (request: Request, path: string, signal: AbortSignal) => Promise<HttpResult>;

/** Runs `use` with an authenticated connection, and logs out afterwards. */
export type WithRedfish = <Result>(use: (send: SendRedfish) => Promise<Result>) => Promise<Result>;

const sessionsPath = '/redfish/v1/SessionService/Sessions';
const maxRedirects = 3;

/**
 * Authenticates with HTTP basic authentication, or with a session (DMTF DSP0266, section 13.3.4) when the BMC has that
 * turned off. A session lasts for one `use`, because a BMC allows only a few and keeps them until they expire.
 */
export function connectRedfish(target: RedfishTarget, fetchPinned: FetchPinned): WithRedfish {
  const { login, by } = target;
  const send = followingRedirects(target, fetchPinned);
  const basic = { authorization: `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}` };
  let needsSession = false;

  const logIn = async (signal: AbortSignal) => {
    const body = JSON.stringify({ UserName: login.user, Password: login.password });
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body } as const;
    const { headers } = await send(request, sessionsPath, signal);
    const token = headers['x-auth-token'];
    if (token === undefined) throw loginRefused({ by });
    needsSession = true;
    return { headers: { 'x-auth-token': token }, location: headers['location'] };
  };

  return async (use) => {
    let session: Awaited<ReturnType<typeof logIn>> | undefined;
    const sendAuthenticated: SendRedfish = async (request, path, signal) => {
      const attempt = () =>
        send({ ...request, headers: { ...(session?.headers ?? basic), ...request.headers } }, path, signal);
      if (needsSession) session ??= await logIn(signal);
      let response = await attempt();
      // A BMC that offers basic authentication has rejected the password, and a second try would count toward a lockout.
      const offersBasic = /\bbasic\b/i.test(response.headers['www-authenticate'] ?? '');
      if (response.status === 401 && session === undefined && !offersBasic) {
        session = await logIn(signal);
        response = await attempt();
      }
      if (response.status === 401) throw loginRefused({ by });
      return response;
    };
    try {
      return await use(sendAuthenticated);
    } finally {
      // Also after an abort. A failed logout does not change the result: the session expires by itself.
      if (session?.location !== undefined) {
        const { pathname } = new URL(session.location, 'https://bmc');
        await send({ method: 'DELETE', headers: session.headers }, pathname, new AbortController().signal).catch(
          () => undefined,
        );
      }
    }
  };
}

/** Follows redirects within the BMC's own origin, so that credentials never go to another host. */
function followingRedirects({ address, port, certificate }: RedfishTarget, fetchPinned: FetchPinned): SendRedfish {
  return async (request, path, signal) => {
    const headers = { accept: 'application/json', ...request.headers };
    // Only these keep the method and body of a write.
    const redirects = request.method === 'GET' ? [301, 302, 303, 307, 308] : [307, 308];
    let url = new URL(`https://${address}:${port}${path}`);
    for (let followed = 0; ; followed += 1) {
      const response = await fetchPinned({ ...request, url: url.href, headers, certificate }, signal);
      const location = redirects.includes(response.status) ? response.headers['location'] : undefined;
      const next = location === undefined ? null : URL.parse(location, url.href);
      if (next?.origin !== url.origin || followed === maxRedirects) return response;
      url = next;
    }
  };
}
