import { describe, expect, it } from 'vitest';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import { type Machine, machineIdOf } from '../../../core/machines/machine.ts';
import { emptyRack, type Fact, machineWithMac, observe, type Rack } from '../../../core/machines/rack.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type MacAddress, parseMac } from '../../../core/values/mac-address.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { bootIntent } from '../../boots/boot-intent.ts';
import { reasonToHold, resolveMachine } from './resolve-machines.ts';

const mac = (last: number): MacAddress => parseMac(`52:54:00:00:00:0${last}`)!;
const uuidOf = (digit: number) => `${String(digit).repeat(8)}-0000-4000-8000-000000000000`;
const entry = (name: string, identity: Partial<MachineSpec>): MachineSpec => ({
  name,
  role: 'worker',
  address: '10.0.0.1',
  disk: { serial: name },
  ...identity,
});
const machine = (last: number, uuid?: string): Machine => ({
  id: machineIdOf(mac(last)),
  macs: [mac(last)],
  ...(uuid === undefined ? {} : { uuid }),
});
/** As reported by Talos. */
const read = (last: number, uuid: string): Machine => {
  const observation = { ...inMaintenance, address: `10.0.0.${last}`, uuid, links: [] };
  return { ...machine(last, uuid), talos: observation, lastReading: { at: 1, observation } };
};
const rackOf = (...machines: Machine[]): Rack => ({ machines: new Map(machines.map((one) => [one.id, one])) });
const specOf = (...machines: readonly MachineSpec[]) => ({ machines }) as RackSpec;
const resolve = (wanted: MachineSpec, rack: Rack, ...more: MachineSpec[]) =>
  resolveMachine(wanted, specOf(wanted, ...more), rack);

describe('resolveMachine', () => {
  it('finds a machine by MAC address, and by UUID alone', () => {
    const rack = rackOf(machine(1, uuidOf(1)), machine(2, uuidOf(2)));
    expect(resolve(entry('a', { mac: mac(2) }), rack)).toMatchObject({
      kind: 'found',
      machine: { macs: [mac(2)] },
    });
    expect(resolve(entry('a', { uuid: uuidOf(1) }), rack)).toMatchObject({
      kind: 'found',
      machine: { macs: [mac(1)] },
    });
    expect(resolve(entry('a', { mac: mac(3) }), rack)).toEqual({ kind: 'absent' });
  });

  it('does not guess between two machines with the same UUID', () => {
    const rack = rackOf(read(1, uuidOf(7)), read(2, uuidOf(7)));
    expect(resolve(entry('a', { uuid: uuidOf(7) }), rack)).toMatchObject({ kind: 'held' });
    expect(resolve(entry('a', { uuid: uuidOf(7), mac: mac(2) }), rack)).toMatchObject({ kind: 'found' });
  });

  it('holds a machine that matches two entries', () => {
    const rack = rackOf(read(1, uuidOf(1)));
    const byMac = entry('a', { mac: mac(1) });
    const byUuid = entry('b', { uuid: uuidOf(1) });
    expect(resolve(byMac, rack, byUuid)).toMatchObject({
      kind: 'held',
      reason: mentioning('a', 'b'),
    });
    expect(resolve(byUuid, rack, byMac).kind).toBe('held');
  });

  it('rejects a machine with a conflicting UUID but accepts one that has not reported any', () => {
    const wanted = entry('a', { uuid: uuidOf(1), mac: mac(1) });
    expect(resolve(wanted, rackOf(machine(1, uuidOf(2)))).kind).toBe('absent');
    expect(resolve(wanted, rackOf(machine(1))).kind).toBe('found');
  });

  it('recognises a UUID that the firmware reports in the other byte order', () => {
    const [asTalosReadsIt, asFirmwareWritesIt] = [
      '4c4c4544-0051-3010-8051-b4c04f593132',
      '44454c4c-5100-1030-8051-b4c04f593132',
    ];
    for (const [written, told] of [
      [asTalosReadsIt, asFirmwareWritesIt],
      [asFirmwareWritesIt, asTalosReadsIt],
    ]) {
      const [rack, uuid] = [rackOf(machine(1, told)), written!];
      expect(resolve(entry('a', { uuid }), rack).kind).toBe('found');
      expect(resolve(entry('a', { uuid, mac: mac(1) }), rack).kind).toBe('found');
      expect(resolve(entry('a', { uuid, mac: mac(2) }), rack).kind).toBe('absent');
    }
  });
});

describe('reasonToHold', () => {
  it.each<[string, Machine, MachineSpec[], Machine[], RegExp]>([
    ['an unknown machine', machine(5), [entry('a', { mac: mac(1) })], [], /^\D+$/],
    [
      'a replaced board',
      machine(1, uuidOf(2)),
      [entry('a', { mac: mac(1), uuid: uuidOf(1) })],
      [],
      mentions('MAC', uuidOf(2), uuidOf(1)),
    ],
    [
      'a machine that matches two entries',
      read(1, uuidOf(1)),
      [entry('a', { mac: mac(1) }), entry('b', { uuid: uuidOf(1) })],
      [],
      mentions('a', 'b'),
    ],
    [
      'a machine with the UUID of another',
      machine(1, uuidOf(1)),
      [entry('a', { uuid: uuidOf(1) })],
      [read(2, uuidOf(1))],
      mentions(mac(2), uuidOf(1)),
    ],
  ])('holds %s', (_what, held, entries, others, reason) => {
    const rack = rackOf(held, ...others);
    expect(reasonToHold(held, specOf(...entries), rack)).toMatch(reason);
    expect(bootIntent(held, { spec: specOf(...entries), rack, isInstalled: () => false }).kind).toBe('hold');
  });

  it('does not hold a machine that matches its entry one to one', () => {
    const known = machine(1, uuidOf(1));
    expect(reasonToHold(known, specOf(entry('a', { mac: mac(1) })), rackOf(known))).toBeUndefined();
  });
});

describe('one spoofed packet', () => {
  const boot = (last: number, uuid: string): Fact => ({
    kind: 'boot',
    mac: mac(last),
    uuid,
    boot: { firmware: 'uefi-http' },
  });
  const talos = (last: number, uuid: string): Fact => ({
    kind: 'talos',
    observation: {
      ...inMaintenance,
      address: `10.0.0.${last}`,
      uuid,
      links: [{ name: 'eth0', mac: mac(last), isUp: true, isPhysical: true }],
    },
  });
  const unreachable = (last: number): Fact => ({
    kind: 'silent',
    id: machineIdOf(mac(last)),
    address: `10.0.0.${last}`,
  });
  const both = entry('both', { mac: mac(1), uuid: uuidOf(1) });
  const byMac = entry('by-mac', { mac: mac(2) });
  const byUuid = entry('by-uuid', { uuid: uuidOf(3) });
  const spec = specOf(byUuid, both, byMac);
  const own = [1, 2, 3] as const;
  const invented = own.flatMap((last) => [4, ...own].map((other) => boot(last, uuidOf(other))));
  const claims = [...invented, ...own.map((other) => boot(9, uuidOf(other)))];

  it.each([
    ['has requested a boot', own.map((last) => boot(last, uuidOf(last)))],
    ['answers', own.map((last) => talos(last, uuidOf(last)))],
    ['is rebooting', [...own.map((last) => talos(last, uuidOf(last))), ...own.map(unreachable)]],
  ])('never holds a machine that %s', (_, facts) => {
    for (const claim of claims) {
      const rack = [...facts, claim].reduce(observe, emptyRack);
      for (const [last, wanted] of [
        [1, both],
        [2, byMac],
        [3, byUuid],
      ] as const) {
        const known = machineWithMac(rack, mac(last))!;
        const { talos: _talos, ...asking } = { ...known, claimed: [...(known.claimed ?? []), uuidOf(last)] };
        const intent = bootIntent(asking, { spec, rack, isInstalled: () => false });
        expect([claim, intent]).toEqual([claim, { kind: 'boot', machine: wanted.name }]);
        if (known.lastReading !== undefined)
          expect([claim, resolveMachine(wanted, spec, rack)]).toMatchObject([claim, { kind: 'found', machine: known }]);
      }
    }
  });

  it('holds the first responder of two machines with the same UUID until the other has had time to boot', () => {
    const facts = [boot(9, uuidOf(3)), boot(3, uuidOf(3)), talos(3, uuidOf(3))].map((fact, at) => ({
      ...fact,
      at: at * 1000,
    }));
    const rack = facts.reduce(observe, emptyRack);
    expect(resolveMachine(byUuid, spec, rack)).toMatchObject({
      kind: 'held',
      reason: mentioning('52:54:00:00:00:09', 'UUID'),
    });
    const later = observe(rack, { ...talos(3, uuidOf(3)), at: 11 * 60_000 });
    expect(resolveMachine(byUuid, spec, later)).toMatchObject({ kind: 'found', machine: { macs: [mac(3)] } });
  });

  it('delays a machine by at most one boot time, however often it is sent', () => {
    const again = [boot(9, uuidOf(3)), boot(3, uuidOf(3)), talos(3, uuidOf(3))].map((fact, at) => ({
      ...fact,
      at: at * 1000,
    }));
    for (let minute = 1; minute <= 11; minute += 1) again.push({ ...boot(9, uuidOf(3)), at: minute * 60_000 });
    expect(resolveMachine(byUuid, spec, again.slice(0, -2).reduce(observe, emptyRack)).kind).toBe('held');
    expect(resolveMachine(byUuid, spec, again.reduce(observe, emptyRack))).toMatchObject({
      kind: 'found',
      machine: { macs: [mac(3)] },
    });
  });

  it('does not release two machines that both respond', () => {
    const rack = [talos(3, uuidOf(3)), talos(9, uuidOf(3))].reduce(observe, emptyRack);
    expect(resolveMachine(byUuid, spec, rack).kind).toBe('held');
  });
});

describe('bootIntent', () => {
  const known = machine(1);
  const around = { spec: specOf(entry('a', { mac: mac(1) })), rack: rackOf(known) };

  it('network-boots a listed machine until its install is confirmed, then sends it to its disk', () => {
    expect(bootIntent(known, { ...around, isInstalled: () => false })).toEqual({ kind: 'boot', machine: 'a' });
    expect(bootIntent(known, { ...around, isInstalled: (name) => name === 'a' })).toEqual({
      kind: 'local-disk',
      machine: 'a',
    });
  });
});
