import { createSecureContext, type SecureContext, type SecureVersion } from 'node:tls';

const made = new Map<SecureVersion, SecureContext>();

/**
 * Returns a TLS context with no trusted CAs and no client certificate, for unverified handshakes. Loading Node's
 * default CAs would take longer than the handshake. The context is shared, since it holds no connection state.
 */
export function anybody(minVersion: SecureVersion): SecureContext {
  const context = made.get(minVersion) ?? createSecureContext({ ca: [], minVersion });
  made.set(minVersion, context);
  return context;
}
