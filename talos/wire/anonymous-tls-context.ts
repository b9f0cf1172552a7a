import type { SecureContext, SecureVersion } from 'node:tls';
import { createTlsContext } from './tls-context.ts';

const contexts = new Map<SecureVersion, SecureContext>();

/**
 * Returns a TLS context with no trusted CAs and no client certificate, for unverified handshakes. Loading Node's
 * default CAs would take longer than the handshake. The context is shared, since it holds no connection state.
 */
export function anonymousTlsContext(minVersion: SecureVersion): SecureContext {
  const context = contexts.get(minVersion) ?? createTlsContext({ ca: [], minVersion });
  contexts.set(minVersion, context);
  return context;
}
