import { describe, expect, it } from 'vitest';
import { contractOf, isContractAtLeast } from './talos-contract.ts';

describe('contractOf', () => {
  it('is the minor version of a release or pre-release', () => {
    expect(contractOf('v1.11.6')).toBe('v1.11');
    expect(contractOf('v1.14.0-rc.1')).toBe('v1.14');
  });

  it('rejects an unsupported version', () => {
    for (const version of ['v1.10.9', 'v1.16.0', 'v1.1', 'v1.13', '1.13.9', 'v1.131.0', '']) {
      expect(() => contractOf(version), version).toThrow(
        expect.objectContaining({ code: 'talos/contract-unknown', kind: 'operator', exitCode: 4 }),
      );
    }
  });
});

it('orders contracts by version', () => {
  expect(isContractAtLeast('v1.12', 'v1.12')).toBe(true);
  expect(isContractAtLeast('v1.14', 'v1.11')).toBe(true);
  expect(isContractAtLeast('v1.11', 'v1.12')).toBe(false);
});
