import { ConnectionPool } from './connection-pool.ts';
import { directRoute, GrpcChannel } from './grpc-channel.ts';
import { openEndpoint, type TalosTarget } from './open-channel.ts';
import { FallbackRoute } from './proxy/fallback-route.ts';
import { KnownPaths } from './proxy/known-paths.ts';

/** Creates a channel that shares no connection with others. It connects on the first call. */
export function openOwnChannel(target: TalosTarget): GrpcChannel {
  const { via: endpoints = [], keys } = target;
  if (endpoints.length === 0 || keys === undefined) {
    const endpoint = openEndpoint(target, target);
    const route = directRoute({ endpoint, release: () => endpoint.client.close(), retire: () => undefined });
    return new GrpcChannel({ at: endpoint.at, route });
  }
  const connections = new ConnectionPool(endpoints.length);
  const route = new FallbackRoute({ target, keys, endpoints, connections, known: new KnownPaths() });
  const channel = new GrpcChannel({ at: target.address, route });
  channel.closing.addEventListener('abort', () => connections.close(), { once: true });
  return channel;
}
