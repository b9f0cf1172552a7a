import { type Millis, millis, seconds } from './millis.ts';

/** The timeout of one API request without `--timeout`. All other timeouts are written relative to it. */
export const defaultRequestTimeout: Millis = seconds(10);

// Process-wide, because it describes the link and the machines rather than one call, and every layer has timeouts.
let scale = 1;

/** Sets the request timeout, and with it the factor of all other timeouts. Called once, before a command runs. */
export function setRequestTimeout(timeout: Millis): void {
  scale = timeout / defaultRequestTimeout;
}

/** Applies `--timeout` to a default timeout. Call it where the timer starts, not where the constant is defined. */
export const scaleTimeout = (timeout: Millis): Millis => millis(Math.round(timeout * scale));
