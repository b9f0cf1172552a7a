import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';

/**
 * The key exchange groups that Go's TLS supports, with key shares (`*`) for the post-quantum hybrid and for X25519 as by
 * default. OpenSSL's default list has more groups, and preparing it takes longer than the rest of the ClientHello.
 */
const groups = '*X25519MLKEM768:*X25519:P-256:P-384:P-521';

/** Creates a TLS context for connections to the Talos API. */
export function createTlsContext(options: SecureContextOptions): SecureContext {
  try {
    return createSecureContext({ ...options, ecdhCurve: groups });
  } catch {
    // OpenSSL before 3.5 knows neither ML-KEM nor the key share marks. Any other error is thrown again.
    return createSecureContext(options);
  }
}
