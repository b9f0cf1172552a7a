import type { AskHttp } from '../../../../core/ports.ts';
import { seconds } from '../../../../core/values/millis.ts';
import { httpUnanswered } from '../../platform-faults.ts';
import { getUnverified } from './ask-unverified.ts';

const patience = seconds(5);
/** Response size limit. This client is for small responses such as tokens, headers and lists. */
const mostBytes = 1_000_000;

/** Sends a request with `fetch`, following redirects. */
export const askHttp: AskHttp = async ({ method, url, headers = {}, anyCertificate = false }, signal) => {
  const late = AbortSignal.timeout(patience);
  try {
    if (anyCertificate) return await getUnverified(url, signal);
    const answer = await fetch(url, { method, headers, signal: AbortSignal.any([late, signal]) });
    const isLong = Number(answer.headers.get('content-length') ?? 0) > mostBytes;
    const text = isLong || method === 'HEAD' ? '' : (await answer.text()).slice(0, mostBytes);
    return { status: answer.status, headers: Object.fromEntries(answer.headers), text };
  } catch (cause) {
    throw httpUnanswered({ url, why: reasonOf(cause) }, { cause });
  }
};

function reasonOf(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  if (thrown.name === 'TimeoutError') return `timed out after ${patience / 1000}s`;
  return thrown.cause instanceof Error ? thrown.cause.message : thrown.message;
}
