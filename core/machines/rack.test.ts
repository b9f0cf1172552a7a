import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { parseMac } from '../values/mac-address.ts';
import { identityOf } from './identity.ts';
import { inMaintenance } from './in-maintenance.fixture.ts';
import type { Link, Machine, TalosObservation } from './machine.ts';
import { emptyRack, type Fact, machinesWithUuid, machineWithMac, observe, type Rack } from './rack.ts';

const mac = (last: number) => parseMac(`52:54:00:00:00:0${last}`)!;
const seeAll = (...facts: Fact[]): Rack => facts.reduce(observe, emptyRack);
const boot = (last: number, uuid?: string): Fact => ({
  kind: 'boot',
  mac: mac(last),
  boot: { firmware: 'uefi-http' },
  ...(uuid === undefined ? {} : { uuid }),
});
const talos = (address: string, macs: number[], uuid = 'u'): Fact => ({
  kind: 'talos',
  observation: {
    address,
    uuid,
    ...inMaintenance,
    links: macs.map((last, index) => ({ name: `eth${index}`, mac: mac(last), isUp: true, isPhysical: true })),
  } satisfies TalosObservation,
});

describe('observe', () => {
  it('merges sightings of one MAC address', () => {
    const rack = seeAll(boot(1, 'u1'), { kind: 'address', mac: mac(1), address: '10.0.0.9' });
    expect([...rack.machines.values()]).toMatchObject([{ macs: [mac(1)], uuid: 'u1', address: '10.0.0.9' }]);
  });

  it('merges two NICs of one machine and keeps the id of the first', () => {
    const rack = seeAll(boot(1), boot(2), talos('10.0.0.9', [2, 1]));
    expect(rack.machines.size).toBe(1);
    expect(machineWithMac(rack, mac(2))).toMatchObject({ id: mac(1), macs: [mac(1), mac(2)], address: '10.0.0.9' });
  });

  it('never merges two machines because their UUIDs are equal', () => {
    const rack = seeAll(talos('10.0.0.8', [1], 'same'), talos('10.0.0.9', [2], 'same'));
    expect([...rack.machines.values()].map((machine) => machine.address)).toEqual(['10.0.0.8', '10.0.0.9']);
  });

  it('does not identify a machine by a virtual link', () => {
    const fact = talos('10.0.0.9', [1]) as Fact & { kind: 'talos' };
    const virtual = {
      ...fact.observation,
      links: fact.observation.links.map((link) => ({ ...link, isPhysical: false })),
    };
    expect(seeAll({ kind: 'talos', observation: virtual }).machines.size).toBe(0);
  });

  it('clears the live observation of an unreachable machine but keeps the machine', () => {
    const before = seeAll(talos('10.0.0.9', [1]));
    const { id } = machineWithMac(before, mac(1))!;
    const after = observe(before, { kind: 'silent', id, address: '10.0.0.9' });
    expect(machineWithMac(after, mac(1))).toMatchObject({ id, address: '10.0.0.9' });
    expect(machineWithMac(after, mac(1))?.talos).toBeUndefined();
    expect(machineWithMac(before, mac(1))?.talos).toBeDefined();
    expect(machineWithMac(after, mac(1))?.lastReading?.observation.address).toBe('10.0.0.9');
  });

  it('recognises a machine that becomes reachable again', () => {
    const { id } = machineWithMac(seeAll(talos('10.0.0.9', [1])), mac(1))!;
    const rack = seeAll(talos('10.0.0.9', [1]), { kind: 'silent', id, address: '10.0.0.9' }, talos('10.0.0.9', [1]));
    expect(machineWithMac(rack, mac(1))?.talos).toBeDefined();
  });

  it('uses facts from an earlier run for identity and age, not for current state', () => {
    const before = machineWithMac(seeAll(boot(2), { ...talos('10.0.0.9', [1, 2], uuid('a')), at: 7000 }), mac(1))!;
    const rack = seeAll({ kind: 'known', at: before.lastSeen!, machine: { ...before, firstSeen: 1, lastSeen: 7000 } });
    const machine = machineWithMac(rack, mac(2))!;
    expect(machine).toMatchObject({ uuid: uuid('a'), address: '10.0.0.9', firstSeen: 1, lastSeen: 7000 });
    expect(machine.macs.toSorted()).toEqual(before.macs.toSorted());
    expect(machine.lastReading?.observation).toEqual(before.talos);
    expect(machine.talos).toBeUndefined();
  });
});

const uuid = (letter: string) => `4c4c4544-0051-3010-8051-${letter.repeat(12)}`;
const macsOf = (rack: Rack) => [...rack.machines.values()].map(({ macs }) => [...macs].sort()).sort();

describe('machine identity', () => {
  it('keeps two boards with the same UUID apart and identifies neither by it', () => {
    const rack = seeAll(talos('10.0.0.8', [1, 2], uuid('a')), talos('10.0.0.9', [3], uuid('a')));
    expect(macsOf(rack)).toEqual([[mac(1), mac(2)], [mac(3)]]);
    for (const machine of rack.machines.values()) {
      expect(machine.conflicts).toBeUndefined();
      expect(identityOf(machine, rack)).toMatchObject({
        kind: 'macs',
        because: mentioning('4c4c4544-0051-3010-8051-aaaaaaaaaaaa', '52:54:00:00:00'),
      });
    }
    expect(machinesWithUuid(rack, uuid('a'))).toHaveLength(2);
  });

  it('identifies a machine by a unique UUID, even if its firmware swaps the byte order', () => {
    const byFirmware = boot(1, '44454c4c-5100-1030-8051-aaaaaaaaaaaa');
    const byTalos = talos('10.0.0.8', [1, 2], uuid('a'));
    // Before Talos runs, and on a later boot, when both firmware and Talos have reported a current UUID.
    for (const facts of [
      [byFirmware, byTalos],
      [byTalos, byFirmware],
    ]) {
      const rack = seeAll(...facts);
      const [machine] = rack.machines.values();
      expect(macsOf(rack)).toEqual([[mac(1), mac(2)]]);
      expect(machine?.conflicts).toBeUndefined();
      expect(identityOf(machine!, rack)).toEqual({ kind: 'uuid', uuid: uuid('a') });
    }
  });

  it.each([
    '00000000-0000-0000-0000-000000000000',
    'ffffffff-ffff-ffff-ffff-ffffffffffff',
    '03000200-0400-0500-0006-000700080009',
    '00020003-0004-0005-0006-000700080009',
    'Not Settable',
  ])('neither identifies nor merges machines by the UUID %s', (blank) => {
    const rack = seeAll(talos('10.0.0.8', [1], blank), talos('10.0.0.9', [2], blank));
    expect(rack.machines.size).toBe(2);
    for (const machine of rack.machines.values()) {
      expect(identityOf(machine, rack)).toMatchObject({ kind: 'macs', macs: machine.macs });
    }
  });

  it('reports a moved NIC as a conflict on both machines until one is observed without it', () => {
    const moved = seeAll(talos('10.0.0.8', [1, 2], uuid('a')), talos('10.0.0.9', [2, 3], uuid('b')));
    expect([...moved.machines.values()].map(({ uuid, conflicts }) => ({ uuid, conflicts }))).toEqual([
      { uuid: uuid('a'), conflicts: [{ mac: mac(2), others: [uuid('b')] }] },
      { uuid: uuid('b'), conflicts: [{ mac: mac(2), others: [uuid('a')] }] },
    ]);
    const after = observe(moved, talos('10.0.0.8', [1], uuid('a')));
    expect(macsOf(after)).toEqual([[mac(1)], [mac(2), mac(3)]]);
    expect([...after.machines.values()].flatMap(({ conflicts = [] }) => conflicts)).toEqual([]);
    expect(machineWithMac(after, mac(2))?.uuid).toBe(uuid('b'));
  });

  it('assigns the NICs to a replacement mainboard once the old one is unreachable', () => {
    const swapped = [talos('10.0.0.8', [1, 2], uuid('a')), talos('10.0.0.9', [1, 2], uuid('b'))] as const;
    const both = seeAll(...swapped);
    const old = [...both.machines.values()].find((machine) => machine.uuid === uuid('a'))!;
    const after = observe(both, { kind: 'silent', id: old.id, address: '10.0.0.8' });
    expect([...after.machines.values()]).toMatchObject([{ uuid: uuid('b'), macs: [mac(1), mac(2)] }]);
    expect(machineWithMac(after, mac(1))?.conflicts).toBeUndefined();
  });

  it('leaves a NIC with the responding machine and shows spoofed UUIDs until the next observation', () => {
    const read = talos('10.0.0.8', [1, 2], uuid('a'));
    const claimed = seeAll(read, boot(2, uuid('b')), boot(1, uuid('c')));
    expect([...claimed.machines.values()]).toMatchObject([
      { uuid: uuid('a'), macs: [mac(1), mac(2)], talos: { uuid: uuid('a') }, claimed: [uuid('b'), uuid('c')] },
    ]);
    expect(machineWithMac(claimed, mac(2))).not.toHaveProperty('conflicts');
    expect(machineWithMac(observe(claimed, read), mac(2))).not.toHaveProperty('claimed');
    // Also while it reboots, and if its board has no unique UUID.
    const unreachable = observe(claimed, { kind: 'silent', id: mac(1) as never, address: '10.0.0.8' });
    expect([...unreachable.machines.values()]).toMatchObject([{ uuid: uuid('a'), macs: [mac(1), mac(2)] }]);
    const blank = seeAll(talos('10.0.0.8', [1], ''), boot(1, uuid('b')));
    expect([...blank.machines.values()]).toMatchObject([{ uuid: '', claimed: [uuid('b')] }]);
  });

  it('assigns a moved NIC to the machine that still reports it', () => {
    const moved = seeAll(talos('10.0.0.8', [1, 2], uuid('a')), boot(2, uuid('b')), talos('10.0.0.9', [2], uuid('b')));
    for (const machine of moved.machines.values()) {
      expect(machine.conflicts?.[0]?.mac).toBe(mac(2));
      expect(moved.machines.get(machine.id)).toBe(machine);
    }
    expect(machineWithMac(observe(moved, talos('10.0.0.8', [1], uuid('a'))), mac(2))?.uuid).toBe(uuid('b'));
  });

  it('prefers the UUID from Talos over a different one from firmware', () => {
    const rack = seeAll(boot(1, uuid('f')), talos('10.0.0.8', [1], uuid('a')));
    expect([...rack.machines.values()]).toMatchObject([{ uuid: uuid('a'), boot: { firmware: 'uefi-http' } }]);
    expect(machineWithMac(rack, mac(1))?.conflicts).toBeUndefined();
  });

  it('does not merge machines by the MAC address of a BMC USB interface', () => {
    const usb: Link = { name: 'enx', mac: mac(9), isUp: true, isPhysical: true, driver: 'rndis_host' };
    const withUsb = (fact: Fact): Fact =>
      fact.kind === 'talos'
        ? { ...fact, observation: { ...fact.observation, links: [...fact.observation.links, usb] } }
        : fact;
    const blank = '00000000-0000-0000-0000-000000000000';
    const rack = seeAll(withUsb(talos('10.0.0.8', [1], blank)), withUsb(talos('10.0.0.9', [2], blank)));
    expect(macsOf(rack)).toEqual([[mac(1)], [mac(2)]]);
  });
});

const someMac = fc.integer({ min: 1, max: 6 });
const someUuid = fc.constantFrom(undefined, uuid('a'), uuid('b'), uuid('c'), 'ffffffff-ffff-ffff-ffff-ffffffffffff');
const someFact: fc.Arbitrary<Fact> = fc.oneof(
  fc.tuple(someMac, someUuid).map(([last, uuid]) => boot(last, uuid)),
  fc.tuple(someMac, someUuid).map(
    ([last, uuid]): Fact => ({
      kind: 'address',
      mac: mac(last),
      address: `10.0.0.${last}`,
      ...(uuid === undefined ? {} : { uuid }),
    }),
  ),
  fc
    .tuple(fc.uniqueArray(someMac, { minLength: 1, maxLength: 3 }), someUuid)
    .map(([macs, uuid = 'none']) => talos(`10.0.1.${macs[0] ?? 0}`, macs, uuid)),
);
const withTimes = (facts: readonly Fact[]) => facts.map((fact, index): Fact => ({ ...fact, at: 1000 + index }));
const byId = (rack: Rack): readonly Machine[] => [...rack.machines.values()].sort((a, b) => (a.id < b.id ? -1 : 1));

describe('observe, for arbitrary facts', () => {
  it('returns the same rack for any order of facts', () => {
    fc.assert(
      fc.property(
        fc.array(someFact, { maxLength: 8 }).chain((facts) => {
          const dated = withTimes(facts);
          return fc.tuple(fc.constant(dated), fc.shuffledSubarray(dated, { minLength: dated.length }));
        }),
        ([facts, shuffled]) => {
          expect(byId(seeAll(...shuffled))).toEqual(byId(seeAll(...facts)));
        },
      ),
      { numRuns: 500 },
    );
  });

  it('never merges two machines observed with distinct UUIDs', () => {
    fc.assert(
      fc.property(fc.array(someFact, { maxLength: 10 }), (facts) => {
        const rack = seeAll(...facts);
        const told = new Map<string, Set<string>>();
        for (const machine of rack.machines.values()) {
          const read = machine.talos?.uuid;
          if (read?.startsWith('4c4c') && machine.uuid?.startsWith('4c4c')) expect(machine.uuid).toBe(read);
          for (const one of machine.macs) told.set(one, (told.get(one) ?? new Set()).add(machine.id));
        }
        for (const [one, ids] of told) {
          const owners = [...rack.machines.values()].filter(({ macs }) => (macs as readonly string[]).includes(one));
          expect(owners.every(({ conflicts = [] }) => ids.size === 1 || conflicts.some(({ mac }) => mac === one))).toBe(
            true,
          );
        }
      }),
      { numRuns: 500 },
    );
  });

  it('keeps every MAC address, counts machines, and finds each by id, MAC and UUID', () => {
    fc.assert(
      fc.property(fc.array(someFact, { maxLength: 10 }), (facts) => {
        const rack = seeAll(...facts);
        expect([...rack.machines.values()]).toHaveLength(rack.machines.size);
        expect(new Set(rack.machines.keys()).size).toBe(rack.machines.size);
        for (const fact of facts) {
          const seen =
            fact.kind === 'talos' ? fact.observation.links.map(({ mac }) => mac) : 'mac' in fact ? [fact.mac] : [];
          for (const one of seen) expect(machineWithMac(rack, one)?.macs).toContain(one);
        }
        for (const machine of rack.machines.values()) {
          expect(rack.machines.get(machine.id)).toBe(machine);
          if (machine.uuid !== undefined) expect(machinesWithUuid(rack, machine.uuid)).toContain(machine);
        }
      }),
      { numRuns: 500 },
    );
  });

  it('does not mutate its input', () => {
    fc.assert(
      fc.property(fc.array(someFact, { maxLength: 6 }), someFact, (facts, last) => {
        const rack = seeAll(...facts);
        const before = byId(rack);
        observe(rack, last);
        expect(byId(rack)).toEqual(before);
      }),
    );
  });
});
