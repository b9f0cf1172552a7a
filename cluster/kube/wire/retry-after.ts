import { type Millis, seconds } from '../../../core/values/millis.ts';

/**
 * How long the API server asks us to wait before sending the request again; `undefined` if it is not to be repeated.
 * A 429 means that the request was not processed. After a 5xx it may have been, so only reads are repeated.
 */
export function retryAfter(
  { method, isRetriedByCaller }: { readonly method: string; readonly isRetriedByCaller?: true },
  { code, retryAfter: header = '' }: { readonly code: number; readonly retryAfter?: string | undefined },
): Millis | undefined {
  const isRepeatable = code === 429 || (code >= 500 && method === 'GET');
  if (isRetriedByCaller === true || !isRepeatable || !/^\d{1,6}$/.test(header)) return undefined;
  return seconds(Math.max(1, Number(header)));
}
