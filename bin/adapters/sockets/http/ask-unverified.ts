import { request } from 'node:https';
import type { HttpAnswer } from '../../../../core/ports.ts';
import { seconds } from '../../../../core/values/millis.ts';
import { readAnswer } from './read-answer.ts';

const patience = seconds(5);

/**
 * Sends one HTTPS GET without verifying the certificate, as BMCs usually have self-signed ones. Does not follow
 * redirects.
 */
export function getUnverified(url: string, signal: AbortSignal): Promise<HttpAnswer> {
  const either = AbortSignal.any([AbortSignal.timeout(patience), signal]);
  const call = request(url, { rejectUnauthorized: false, signal: either, agent: false });
  const answer = readAnswer(call);
  call.end();
  return answer;
}
