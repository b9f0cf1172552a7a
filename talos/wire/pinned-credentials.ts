import { X509Certificate } from 'node:crypto';
import { TLSSocket } from 'node:tls';
import { ChannelCredentials } from '@grpc/grpc-js';

type CreateConnector = ChannelCredentials['_createSecureConnector'];

/**
 * Credentials that accept exactly one certificate, regardless of its issuer and validity period. A machine in
 * maintenance mode may not have set its clock yet, and is identified by its key alone.
 */
export class PinnedCredentials extends ChannelCredentials {
  readonly #inner: ChannelCredentials;
  readonly #pinned: X509Certificate;

  /** `inner` must not verify certificates. `pinned` is PEM. */
  constructor(inner: ChannelCredentials, pinned: string) {
    super();
    this.#inner = inner;
    this.#pinned = new X509Certificate(pinned);
  }

  override _isSecure(): boolean {
    return this.#inner._isSecure();
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(...about: Parameters<CreateConnector>): ReturnType<CreateConnector> {
    const connector = this.#inner._createSecureConnector(...about);
    const pinned = this.#pinned;
    return {
      async connect(socket) {
        const connected = await connector.connect(socket);
        const shown = connected.socket instanceof TLSSocket ? connected.socket.getPeerX509Certificate() : undefined;
        if (shown?.raw.equals(pinned.raw) === true) return connected;
        connected.socket.destroy();
        // OpenSSL's error text for an untrusted certificate, which the retry rules match.
        throw new Error('self-signed certificate');
      },
      waitForReady: () => connector.waitForReady(),
      getCallCredentials: () => connector.getCallCredentials(),
      destroy: () => connector.destroy(),
    };
  }
}
