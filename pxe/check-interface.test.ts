import { describe, expect, it } from 'vitest';
import { checkInterface } from './check-interface.ts';

const link = { name: 'eth0', ipv4: [] };

describe('checkInterface', () => {
  it.each([
    [{ isWireless: true }, 'eth0: it is wireless'],
    [{ hasDefaultRoute: true }, 'the default route'],
  ])('rejects an interface with %j unless it is allowed by name', (facts, words) => {
    expect(() => checkInterface({ ...link, ...facts }, ['eth1'])).toThrow(words);
    expect(() => checkInterface({ ...link, ...facts }, ['eth0'])).not.toThrow();
  });

  it('accepts any other interface, even if its properties are unknown', () => {
    expect(() => checkInterface(link, [])).not.toThrow();
    expect(() => checkInterface({ ...link, isWireless: false, hasDefaultRoute: false }, [])).not.toThrow();
  });
});
