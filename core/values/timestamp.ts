import { type Millis, millis } from './millis.ts';

/** Parses an ISO 8601 timestamp to epoch milliseconds; `undefined` if it is invalid. */
export function parseTimestamp(at: string): Millis | undefined {
  // oxlint-disable-next-line no-restricted-globals -- reads a text, not the clock
  const value = Date.parse(at);
  return Number.isNaN(value) ? undefined : millis(value);
}

/** The duration between two timestamps; zero if either is unknown. */
export function spanBetween(from: string | undefined, to: string): Millis {
  const [start, end] = [from === undefined ? undefined : parseTimestamp(from), parseTimestamp(to)];
  return millis(start === undefined || end === undefined ? 0 : Math.max(0, end - start));
}
