import { describe, expect, it } from 'vitest';
import { parseMac } from '../values/mac-address.ts';
import { inMaintenance } from './in-maintenance.fixture.ts';
import type { TalosObservation } from './machine.ts';
import { emptyRack, type Fact, machineWithMac, observe } from './rack.ts';

const mac = parseMac('52:54:00:00:00:01')!;
/** A response from an address with a certificate. `at` and `since` are in seconds. */
const shows = (address: string, fingerprint: string, at: number, since = at): Fact => ({
  kind: 'talos',
  at: at * 1000,
  since: since * 1000,
  observation: {
    ...inMaintenance,
    address,
    fingerprint,
    links: [{ name: 'eth0', mac, isUp: true, isPhysical: true }],
  },
});
const configured = (address: string, at: number, bootMark = '2'): Fact => {
  const { observation, ...fact } = shows(address, '', at) as Fact & { kind: 'talos' };
  const { fingerprint: _, ...rest } = observation;
  return { ...fact, observation: { ...rest, mode: 'configured', bootMark } satisfies TalosObservation };
};
const unreachable = (address: string, at: number): Fact => ({
  kind: 'silent',
  at: at * 1000,
  id: mac as never,
  address,
});
const see = (...facts: Fact[]) => machineWithMac(facts.reduce(observe, emptyRack), mac)!;

describe('responders for a machine', () => {
  it('are one machine when the certificate is renewed repeatedly', () => {
    const machine = see(
      shows('a', 'X', 1),
      shows('a', 'X', 2),
      shows('a', 'Y', 3),
      shows('a', 'Z', 4),
      shows('a', 'Z', 5),
    );
    expect(machine).not.toHaveProperty('rivals');
    expect(machine.talos?.fingerprint).toBe('Z');
  });

  it('are several machines when an earlier certificate reappears', () => {
    expect(see(shows('a', 'X', 1), shows('a', 'Y', 2), shows('a', 'X', 3)).rivals).toEqual([
      { address: 'a', fingerprint: 'X' },
      { address: 'a', fingerprint: 'Y' },
    ]);
  });

  it('are one machine when a read overlaps a certificate renewal', () => {
    const machine = see(shows('a', 'X', 1), shows('a', 'Y', 3, 2), shows('a', 'X', 4, 1.5), shows('a', 'Y', 6));
    expect(machine).not.toHaveProperty('rivals');
  });

  it('are several machines when two addresses present different certificates, until one is unreachable', () => {
    const both = [shows('b', 'Y', 1), shows('a', 'X', 2)];
    expect(see(...both).rivals?.map(({ address }) => address)).toEqual(['a', 'b']);
    const machine = see(...both, unreachable('b', 3));
    expect(machine).not.toHaveProperty('rivals');
    expect(machine.talos?.address).toBe('a');
    expect(see(...both, unreachable('a', 3)).talos?.address).toBe('b');
  });

  it('are one machine when two addresses present the same certificate', () => {
    const machine = see(shows('a', 'X', 1), shows('b', 'X', 2));
    expect(machine).not.toHaveProperty('rivals');
    expect(machine).toMatchObject({
      address: 'b',
      addresses: [
        { address: 'b', at: 2000 },
        { address: 'a', at: 1000 },
      ],
    });
    // After a renewal, both addresses present the new certificate once both have been polled.
    const renewed = see(shows('a', 'X', 1), shows('b', 'X', 2), shows('a', 'Y', 3), shows('b', 'Y', 4));
    expect(renewed).not.toHaveProperty('rivals');
  });

  it('are limited to the one authenticated by the cluster PKI, if there is one', () => {
    const machine = see(shows('b', 'X', 1), configured('a', 2), shows('b', 'X', 3));
    expect(machine).not.toHaveProperty('rivals');
    expect(machine.talos).toMatchObject({ address: 'a', mode: 'configured' });
    // The machine was reset.
    expect(see(configured('a', 2), shows('a', 'Y', 3)).talos?.mode).toBe('maintenance');
  });

  it('exclude one that has been unreachable for two minutes longer than another', () => {
    expect(see(shows('a', 'X', 1), shows('b', 'Y', 2), shows('a', 'X', 100)).rivals).toHaveLength(2);
    expect(see(shows('a', 'X', 1), shows('b', 'Y', 2), shows('a', 'X', 130))).not.toHaveProperty('rivals');
  });

  it('are bounded when each response presents a new certificate', () => {
    const liar = Array.from({ length: 500 }, (_, index) => shows(`l${index}`, `L${index}`, 2 + index / 100));
    expect(see(shows('a', 'X', 1), ...liar, shows('a', 'X', 9)).rivals).toHaveLength(8);
  });
});
