import { Fault } from '../../../../core/fault.ts';
import type { FetchHttp } from '../../../../core/ports.ts';
import { seconds } from '../../../../core/values/millis.ts';
import { scaleTimeout } from '../../../../core/values/timeout-scale.ts';
import { httpRequestFailed } from '../../platform-faults.ts';
import { getUnverified } from './get-unverified.ts';
import { openHttp } from './open-http.ts';
import { requestFailure } from './request-failure.ts';

const requestTimeout = seconds(5);
/** Response size limit. This client is for small responses such as tokens, headers and lists. */
const maxBodyBytes = 1_000_000;

/** Sends one request with a short timeout, following redirects. */
export const fetchHttp: FetchHttp = async ({ method, url, headers = {}, anyCertificate = false }, signal) => {
  const timeout = scaleTimeout(requestTimeout);
  const timeoutSignal = AbortSignal.timeout(timeout);
  try {
    if (anyCertificate) return await getUnverified(url, signal);
    const call = { method, url, headers, isSingleAttempt: true } as const;
    const { body, ...response } = await openHttp(call, AbortSignal.any([timeoutSignal, signal]));
    const chunks: Uint8Array[] = [];
    let sizeBytes = 0;
    for await (const chunk of body) {
      sizeBytes += chunk.length;
      if (sizeBytes > maxBodyBytes) return { ...response, text: '' };
      chunks.push(chunk);
    }
    return { ...response, text: Buffer.concat(chunks).toString() };
  } catch (cause) {
    if (timeoutSignal.aborted) throw httpRequestFailed({ url, why: `timed out after ${timeout / 1000}s` }, { cause });
    throw cause instanceof Fault ? cause : requestFailure(url, cause);
  }
};
