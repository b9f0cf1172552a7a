import type { Socket } from 'node:net';
import { ChannelCredentials } from '@grpc/grpc-js';
import { seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { EndpointConnection } from './grpc-channel.ts';

type CreateConnector = ChannelCredentials['_createSecureConnector'];

/**
 * Idle time before the first TCP keepalive probe. Node then sends ten probes, one per second (TCP_KEEPINTVL 1,
 * TCP_KEEPCNT 10), so a dead peer is detected after 15 s. HTTP/2 pings are not an option: Talos allows one every five
 * minutes and disconnects clients that send more (ENHANCE_YOUR_CALM).
 */
const keepAliveIdle = seconds(5);

/** Wraps credentials to enable TCP keepalive and to expose the underlying socket. */
export class KeepAliveCredentials extends ChannelCredentials implements EndpointConnection {
  readonly #inner: ChannelCredentials;
  readonly #established = Promise.withResolvers<undefined>();
  #socket: Socket | undefined;

  constructor(inner: ChannelCredentials) {
    super();
    this.#inner = inner;
  }

  get bytesRead(): number {
    return this.#socket?.bytesRead ?? 0;
  }

  get established(): Promise<void> {
    return this.#established.promise;
  }

  destroySocket(): void {
    this.#socket?.destroy();
  }

  override _isSecure(): boolean {
    return this.#inner._isSecure();
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(...about: Parameters<CreateConnector>): ReturnType<CreateConnector> {
    const connector = this.#inner._createSecureConnector(...about);
    return {
      connect: (socket) => {
        socket.setKeepAlive(true, scaleTimeout(keepAliveIdle));
        this.#socket = socket;
        this.#established.resolve(undefined);
        return connector.connect(socket);
      },
      waitForReady: () => connector.waitForReady(),
      getCallCredentials: () => connector.getCallCredentials(),
      destroy: () => connector.destroy(),
    };
  }
}
