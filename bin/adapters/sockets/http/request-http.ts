import type { FetchHttp } from '../../../../core/ports.ts';
import { seconds } from '../../../../core/values/millis.ts';
import { scaleTimeout } from '../../../../core/values/timeout-scale.ts';
import { httpRequestFailed } from '../../platform-faults.ts';
import { getUnverified } from './get-unverified.ts';

const requestTimeout = seconds(5);
/** Response size limit. This client is for small responses such as tokens, headers and lists. */
const maxBodyBytes = 1_000_000;

/** Sends a request with `fetch`, following redirects. */
export const askHttp: FetchHttp = async ({ method, url, headers = {}, anyCertificate = false }, signal) => {
  const timeoutSignal = AbortSignal.timeout(scaleTimeout(requestTimeout));
  try {
    if (anyCertificate) return await getUnverified(url, signal);
    const answer = await fetch(url, { method, headers, signal: AbortSignal.any([timeoutSignal, signal]) });
    const isLong = Number(answer.headers.get('content-length') ?? 0) > maxBodyBytes;
    const text = isLong || method === 'HEAD' ? '' : (await answer.text()).slice(0, maxBodyBytes);
    return { status: answer.status, headers: Object.fromEntries(answer.headers), text };
  } catch (cause) {
    throw httpRequestFailed({ url, why: reasonOf(cause) }, { cause });
  }
};

function reasonOf(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  if (thrown.name === 'TimeoutError') return `timed out after ${scaleTimeout(requestTimeout) / 1000}s`;
  return thrown.cause instanceof Error ? thrown.cause.message : thrown.message;
}
