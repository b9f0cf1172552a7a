import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { kubePrismPort } from '../../../../talos/config/documents/kubernetes-defaults.ts';

export interface KubePrism {
  /** Drops all connections until `outage` resolves. */
  readonly cutUntil: (outage: Promise<unknown>) => Promise<void>;
}

/** Stands in for KubePrism on one node: a TCP proxy to the API server. */
export async function startKubePrism(
  address: string,
  apiPort: number,
  opened: AsyncDisposableStack,
): Promise<KubePrism> {
  const sockets = new Set<Socket>();
  let isCut = false;
  const proxy = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port: apiPort, host: '127.0.0.1', noDelay: true });
    for (const socket of [client, upstream]) {
      sockets.add(socket);
      socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
      if (isCut) socket.destroy();
    }
    client.pipe(upstream).pipe(client);
  }).listen(kubePrismPort, address);
  await once(proxy, 'listening');
  opened.defer(() => void proxy.close());
  return {
    async cutUntil(outage) {
      isCut = true;
      for (const socket of sockets) socket.destroy();
      await outage;
      isCut = false;
    },
  };
}
