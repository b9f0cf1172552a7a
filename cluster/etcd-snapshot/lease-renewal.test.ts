import fc from 'fast-check';
import { expect, it } from 'vitest';
import { readLeaseRenewal } from './lease-renewal.ts';

const field = (number: number, ...content: number[]) => [number * 8 + 2, content.length, ...content];
const stored = (...bytes: number[]) =>
  Uint8Array.from([...field(1, 47), ...field(5, ...Buffer.from('k8s\0'), ...bytes)]);

it('reads the renew time of a Lease, not its acquire time', () => {
  const spec = [...field(3, 8, 1), ...field(4, 8, 61)];
  expect(readLeaseRenewal(stored(...field(2, ...field(1), ...field(2, ...spec))))).toBe('1970-01-01T00:01:01Z');
  expect(readLeaseRenewal(stored(...field(2, ...field(2, ...field(3, 8, 1)))))).toBeUndefined();
});

it('does not throw on arbitrary bytes', () => {
  fc.assert(fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => void readLeaseRenewal(stored(...bytes))));
});
