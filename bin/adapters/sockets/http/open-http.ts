import { Agent, type Dispatcher, interceptors, ProxyAgent, request } from 'undici';
import type { OpenHttp } from '../../../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../../../core/values/millis.ts';
import { scaleTimeout } from '../../../../core/values/timeout-scale.ts';
import { proxyFor } from './proxy-rules.ts';
import { requestFailure } from './request-failure.ts';
import { trustedCas } from './trusted-cas.ts';

export interface HttpClientOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** A download may take any time, as long as it never stalls for this long. */
  readonly idleTimeout?: Millis;
  /** The first delay between attempts. It doubles, and `Retry-After` takes precedence. */
  readonly backoff?: Millis;
}

/** The Image Factory builds an image on the first request, sends nothing meanwhile, and allows itself 20 minutes. */
const headersTimeout = minutes(21);

/**
 * The HTTP client for outside hosts: registries, the Image Factory, S3, webhooks. It uses the proxy of the environment
 * and the system's CAs. Nodes and BMCs have clients of their own, which never use a proxy.
 */
export function createHttpClient({ env, idleTimeout = minutes(2), backoff = seconds(1) }: HttpClientOptions): OpenHttp {
  const agents = new Map<string, Dispatcher>();
  const agentFor = (url: URL): Dispatcher => {
    const proxy = proxyFor(url, env);
    const key = `${url.protocol}${proxy ?? ''}`;
    const tls = url.protocol === 'https:' || proxy?.startsWith('https:') ? { secureContext: trustedCas() } : {};
    const agent =
      agents.get(key) ??
      (proxy === undefined
        ? new Agent({ connect: tls, allowH2: false })
        : // Most proxies allow CONNECT only to port 443, so plain HTTP is not tunnelled.
          new ProxyAgent({ uri: proxy, requestTls: tls, proxyTls: tls, proxyTunnel: false, allowH2: false }));
    agents.set(key, agent);
    return agent;
  };
  // Below the redirect handling, so that each hop gets its own proxy decision.
  const routed = new Agent().compose(
    () => (options, handler) => agentFor(new URL(options.origin ?? '')).dispatch(options, handler),
  );
  // Only idempotent methods. A download that is cut resumes with a Range request, if its ETag is unchanged.
  const retry = interceptors.retry({
    maxRetries: 3,
    minTimeout: backoff,
    maxTimeout: minutes(1),
    throwOnError: false,
    errorCodes: ['ECONNRESET', 'EPIPE', 'EAI_AGAIN', 'UND_ERR_SOCKET', 'UND_ERR_BODY_TIMEOUT'],
  });
  const redirect = interceptors.redirect({ maxRedirections: 20 });
  const direct = new Agent();
  const [single, retrying] = [routed.compose(redirect), routed.compose(retry, redirect)];

  return async ({ method, url, headers = {}, body, bytes, isSingleAttempt, isDirect }, signal) => {
    try {
      const response = await request(url, {
        method,
        headers: { 'user-agent': 'rackwright', ...headers },
        body: bytes ?? body ?? null,
        dispatcher: isDirect ? direct : isSingleAttempt ? single : retrying,
        headersTimeout,
        bodyTimeout: scaleTimeout(idleTimeout),
        signal,
      });
      // A caller that needs only the status leaves the body unread, and an abort must not crash the process then.
      response.body.on('error', () => undefined);
      const received = Object.entries(response.headers).map(
        ([name, value]) => [name, [value].flat().join(', ')] as const,
      );
      return { status: response.statusCode, headers: Object.fromEntries(received), body: chunksOf(response.body, url) };
    } catch (cause) {
      throw requestFailure(url, cause);
    }
  };
}

async function* chunksOf(body: AsyncIterable<Uint8Array>, url: string): AsyncIterable<Uint8Array> {
  try {
    yield* body;
  } catch (cause) {
    throw requestFailure(url, cause);
  }
}

export const openHttp: OpenHttp = createHttpClient({ env: process.env });
