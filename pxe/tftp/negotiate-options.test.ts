import { describe, expect, it } from 'vitest';
import { seconds } from '../../core/values/millis.ts';
import { negotiateOptions } from './negotiate-options.ts';

const termsFor = (options: Readonly<Record<string, string>>) =>
  negotiateOptions({ kind: 'read', file: 'a', mode: 'octet', options: new Map(Object.entries(options)) }, 4000);

describe('negotiateOptions', () => {
  it('acknowledges only the requested options, in order', () => {
    const terms = termsFor({ tsize: '0', blksize: '1468', windowsize: '4', timeout: '3' });
    expect([...terms.accepted]).toEqual([
      ['tsize', '4000'],
      ['blksize', '1468'],
      ['windowsize', '4'],
      ['timeout', '3'],
    ]);
    expect(terms).toMatchObject({ blockSize: 1468, windowSize: 4, retransmitAfter: seconds(3) });
  });

  it('uses the RFC 1350 defaults without options', () => {
    expect(termsFor({})).toEqual({ blockSize: 512, windowSize: 1, retransmitAfter: seconds(1), accepted: new Map() });
  });

  it('caps the block size and window size', () => {
    expect(termsFor({ blksize: '65464', windowsize: '65535' })).toMatchObject({ blockSize: 1468, windowSize: 64 });
  });

  it.each([
    ['blksize', '7'],
    ['blksize', '70000'],
    ['blksize', '-1'],
    ['blksize', '0x200'],
    ['windowsize', '0'],
    ['timeout', '0'],
    ['timeout', '255'],
    ['multicast', ''],
  ])('ignores %s %s instead of refusing the transfer', (name, value) => {
    expect(termsFor({ [name]: value }).accepted.size).toBe(0);
  });
});
