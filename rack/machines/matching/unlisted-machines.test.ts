import { describe, expect, it } from 'vitest';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import { macOfBytes } from '../../../core/values/mac-address.ts';
import { UnlistedMachines } from './unlisted-machines.ts';

const mac = (number: number) => macOfBytes(Uint8Array.of(2, 0, 0, 0, number >> 8, number));
const says = (characters: number) => ({
  ...inMaintenance,
  address: '10.0.0.9',
  links: [],
  uuid: 'x'.repeat(characters),
});

describe('UnlistedMachines', () => {
  it('evicts the least recently seen machine when there are too many', () => {
    const unnamed = new UnlistedMachines();
    for (let number = 0; number < 1024; number += 1) expect(unnamed.meet(mac(number), undefined)).toEqual([]);
    expect([unnamed.meet(mac(0), undefined), unnamed.meet(mac(2000), undefined)]).toEqual([[], [mac(1)]]);
  });

  it('evicts machines whose observations exceed the size limit, however few they are', () => {
    const unnamed = new UnlistedMachines();
    const long = says(2 * 1024 * 1024);
    for (let number = 0; number < 31; number += 1) expect(unnamed.meet(mac(number), { ...long })).toEqual([]);
    expect(unnamed.meet(mac(31), long)).toEqual([mac(0)]);
    unnamed.leave(mac(1));
    expect(unnamed.meet(mac(32), long)).toEqual([]);
  });
});
