import { describe, expect, it } from 'vitest';
import { mentions } from '../test/fakes/mentions.ts';
import { checkInterface } from './check-interface.ts';

const link = { name: 'eth0', ipv4: [] };

describe('checkInterface', () => {
  it.each([{ isWireless: true }, { hasDefaultRoute: true }])(
    'rejects an interface with %j unless it is allowed by name',
    (facts) => {
      expect(() => checkInterface({ ...link, ...facts }, ['eth1'])).toThrow(mentions('eth0'));
      expect(() => checkInterface({ ...link, ...facts }, ['eth0'])).not.toThrow();
    },
  );

  it('accepts any other interface, even if its properties are unknown', () => {
    expect(() => checkInterface(link, [])).not.toThrow();
    expect(() => checkInterface({ ...link, isWireless: false, hasDefaultRoute: false }, [])).not.toThrow();
  });
});
