import type { Fault } from '../../../../core/fault.ts';
import { httpRequestFailed } from '../../platform-faults.ts';
import { errorCodeOf } from '../../system-error.ts';

/** OpenSSL's and Node's codes for a server certificate that cannot be verified. */
const certificateError = /CERT|UNABLE_TO_VERIFY_LEAF_SIGNATURE/;

const reasons: Readonly<Record<string, string>> = {
  UND_ERR_HEADERS_TIMEOUT: 'timed out waiting for the response',
  UND_ERR_BODY_TIMEOUT: 'the server stopped sending data',
  UND_ERR_CONNECT_TIMEOUT: 'timed out connecting',
};

/** Turns an error of the HTTP client into a fault that names its cause. */
export function requestFailure(url: string, cause: unknown): Fault {
  const code = errorCodeOf(cause) ?? '';
  const why = reasons[code] ?? (cause instanceof Error ? cause.message || code : String(cause));
  return httpRequestFailed({ url, why, isCertificateError: certificateError.test(code) }, { cause });
}
