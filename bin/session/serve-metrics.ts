import type { Endpoint, Listener, Network } from '../../core/ports.ts';
import type { Metrics } from '../../ui/index.ts';

/** Serves only `GET /metrics`. Throws `platform/port-taken` or `platform/port-forbidden`. */
export function serveMetrics(
  metrics: Pick<Metrics, 'render'>,
  at: Endpoint,
  network: Pick<Network, 'serveHttp'>,
): Promise<Listener> {
  return network.serveHttp(at, async ({ method, path }) => {
    if (path !== '/metrics' || (method !== 'GET' && method !== 'HEAD')) return { status: 404, headers: {} };
    const { contentType, text } = await metrics.render();
    const body = new TextEncoder().encode(text);
    const headers = { 'Content-Type': contentType, 'Content-Length': String(body.length) };
    return { status: 200, headers, ...(method === 'HEAD' ? {} : { body }) };
  });
}
