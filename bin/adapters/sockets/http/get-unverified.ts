import { request } from 'node:https';
import type { HttpResult } from '../../../../core/ports.ts';
import { seconds } from '../../../../core/values/millis.ts';
import { scaleTimeout } from '../../../../core/values/timeout-scale.ts';
import { readResponse } from './read-response.ts';

const requestTimeout = seconds(5);

/**
 * Sends one HTTPS GET without verifying the certificate, as BMCs usually have self-signed ones. Does not follow
 * redirects.
 */
export function getUnverified(url: string, signal: AbortSignal): Promise<HttpResult> {
  const combinedSignal = AbortSignal.any([AbortSignal.timeout(scaleTimeout(requestTimeout)), signal]);
  const call = request(url, { rejectUnauthorized: false, signal: combinedSignal, agent: false });
  const answer = readResponse(call);
  call.end();
  return answer;
}
