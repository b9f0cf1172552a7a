import { expect } from 'vitest';

type Value = string | number;

/** Matches the value as a whole token: `cp-1` is not found in `cp-10`, nor the number 2 in `cp-2` or `1.2`. */
function tokenPattern(value: Value): string {
  if (typeof value === 'number') return `(?<![\\w.-])${String(value).replace('.', '\\.')}(?!\\w|\\.\\d)`;
  if (value === '') throw new Error('every message mentions the empty string');
  const escaped = value.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  return `${/^\w/.test(value) ? '(?<!\\w)' : ''}${escaped}${/\w$/.test(value) ? '(?!\\w)' : ''}`;
}

/** A pattern for a message that names these values in this order, whatever the words around them. */
export const mentions = (...values: [Value, ...Value[]]): RegExp => new RegExp(values.map(tokenPattern).join('[^]*'));

/** `mentions` as an asymmetric matcher, for a field or an array element. */
export const mentioning = (...values: [Value, ...Value[]]): string =>
  expect.stringMatching(mentions(...values)) as string;
