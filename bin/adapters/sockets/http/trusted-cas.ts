import { createSecureContext, getCACertificates, type SecureContext } from 'node:tls';

let context: SecureContext | undefined;

/** Trusts the system's CA store as curl does, besides Node's own list and `NODE_EXTRA_CA_CERTS`. Parsed once. */
export const trustedCas = (): SecureContext =>
  (context ??= createSecureContext({ ca: [...getCACertificates('default'), ...getCACertificates('system')] }));
