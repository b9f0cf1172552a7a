import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { JournalEntry } from '../../../core/journal/journal.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import { type Disk, type Machine, machineIdOf, type TalosObservation } from '../../../core/machines/machine.ts';
import type { Rack } from '../../../core/machines/rack.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { parseMac } from '../../../core/values/mac-address.ts';
import { exampleSpec } from '../../../talos/testing/example-request.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { bootIntent } from '../../boots/boot-intent.ts';
import { settingsOf } from '../../memory/check-settings.ts';
import { rackMemory } from '../../memory/rack-memory.ts';
import { restoreClassMachines } from '../../memory/restore-class-machines.ts';
import { reasonToHold } from './resolve-machines.ts';
import { selectClassMachines } from './select-class-machines.ts';

const mac = (last: number) => parseMac(`52:54:00:00:10:${last.toString(16).padStart(2, '0')}`)!;

const disk: Disk = {
  name: 'nvme0n1',
  path: '/dev/nvme0n1',
  sizeBytes: 4_000n * 10n ** 9n,
  transport: 'nvme',
  rotational: false,
  readOnly: false,
  signatures: [],
};

/** A machine that matches no entry, with this much memory or an unknown amount. */
const unknownMachine = (last: number, memoryGiB?: number, more: Partial<TalosObservation> = {}): Machine => ({
  id: machineIdOf(mac(last)),
  macs: [mac(last)],
  address: `10.0.0.${200 + last}`,
  talos: {
    address: `10.0.0.${200 + last}`,
    ...inMaintenance,
    links: [{ name: 'eth0', mac: mac(last), isUp: true, isPhysical: true }],
    disks: [disk],
    ...(memoryGiB === undefined ? {} : { hardware: { memory: { totalMiB: memoryGiB * 1024, modules: [] } } }),
    ...more,
  },
});
const now = 1_789_120_800_000;
const rackOf = (...machines: Machine[]): Rack => ({ machines: new Map(machines.map((one) => [one.id, one])) });

const big = {
  role: 'worker',
  disk: { maxSizeGB: 500 },
  selector: 'machine.memoryGB >= 250.0',
  count: 2,
  addresses: '10.0.0.50-10.0.0.59',
};
const specWith = (classes: object = { big }) => exampleSpec({ rack: { classes } });
const chosenOf = ({ machines }: RackSpec) =>
  machines.filter((one) => one.isChosen).map((one) => [one.name, one.mac, one.address]);

describe('selectClassMachines', () => {
  it('selects matching machines and assigns names and addresses regardless of boot order', () => {
    const machines = [unknownMachine(3, 512), unknownMachine(1, 256), unknownMachine(2, 64)];
    fc.assert(
      fc.property(fc.shuffledSubarray(machines, { minLength: 3 }), (order) => {
        const { spec, waiting } = selectClassMachines(specWith(), rackOf(...order), now);
        expect(waiting.size).toBe(0);
        expect(chosenOf(spec)).toEqual([
          ['big-1', mac(1), '10.0.0.50'],
          ['big-2', mac(3), '10.0.0.51'],
        ]);
        expect(spec.machines.at(-1)).toMatchObject({ role: 'worker', class: 'big', disk: { maxSizeGB: 500 } });
      }),
    );
  });

  it('waits if too few match and does not guess if too many do', () => {
    const few = selectClassMachines(specWith(), rackOf(unknownMachine(1, 256)), now);
    expect(chosenOf(few.spec)).toEqual([]);
    expect(few.waiting.get('big')).toMatch(mentions(1, 2));
    const many = selectClassMachines(
      specWith(),
      rackOf(unknownMachine(1, 256), unknownMachine(2, 256), unknownMachine(3, 256)),
      now,
    );
    expect(chosenOf(many.spec)).toEqual([]);
    expect(many.waiting.get('big')).toMatch(mentions(3, 2));
  });

  it('holds a machine that matches two classes and reports why', () => {
    const nvme = {
      ...big,
      selector: 'machine.disks.exists(d, d.transport == "nvme")',
      addresses: '10.0.0.60-10.0.0.69',
    };
    const spec = specWith({ big, nvme });
    const both = unknownMachine(1, 256);
    const choice = selectClassMachines(spec, rackOf(both, unknownMachine(2, 256)), now);
    expect(chosenOf(choice.spec)).toEqual([]);
    expect(reasonToHold(both, spec, rackOf(both))).toMatch(mentions('big', 'nvme'));
    expect(bootIntent(both, { spec, rack: rackOf(both), isInstalled: () => false })).toMatchObject({ kind: 'hold' });
  });

  it('does not select by an unknown fact', () => {
    const dark = unknownMachine(1);
    const { spec } = selectClassMachines(specWith(), rackOf(dark, unknownMachine(2, 256)), now);
    expect(chosenOf(spec)).toEqual([]);
    expect(reasonToHold(dark, specWith(), rackOf(dark))).toMatch(mentions('big', 'memoryGB'));
  });

  it('never selects a listed machine, an installed one, or one with the MAC address of an entry', () => {
    const [entry] = specWith().machines;
    const named = { ...unknownMachine(1, 256), macs: [entry!.mac!], uuid: '11111111-2222-3333-4444-555555555555' };
    const installed = unknownMachine(2, 256, { mode: 'configured' });
    const { waiting } = selectClassMachines(specWith(), rackOf(named, installed, unknownMachine(3, 256)), now);
    expect(waiting.get('big')).toMatch(mentions(1, 2));
  });

  it('keeps the current addresses for a class with DHCP', () => {
    const dhcp = { ...big, addresses: undefined, network: { dhcp: true } };
    const { spec } = selectClassMachines(
      specWith({ big: dhcp }),
      rackOf(unknownMachine(1, 256), unknownMachine(2, 256)),
      now,
    );
    expect(chosenOf(spec).map(([, , address]) => address)).toEqual(['10.0.0.201', '10.0.0.202']);
  });
});

describe('a candidate for a class', () => {
  const talosless = (last: number): Machine => ({ id: machineIdOf(mac(last)), macs: [mac(last)] });
  const intent = (machine: Machine, spec: RackSpec) =>
    bootIntent(machine, { spec, rack: rackOf(machine), isInstalled: () => false });

  it('boots Talos while the class has room, and is held if there is no such class or it is full', () => {
    expect(intent(talosless(1), specWith())).toMatchObject({ kind: 'boot' });
    expect(intent(talosless(1), exampleSpec())).toEqual({
      kind: 'hold',
      reason: expect.any(String) as string,
      isUnknownMachine: true,
    });
    const { spec } = selectClassMachines(specWith(), rackOf(unknownMachine(1, 256), unknownMachine(2, 256)), now);
    expect(intent(talosless(9), spec)).toMatchObject({ kind: 'hold' });
    expect(intent(unknownMachine(9, 256), spec)).toMatchObject({
      kind: 'hold',
      reason: mentioning('big', 2),
    });
  });

  it('delays selection while it is booting Talos and not yet inspected', () => {
    const booted = { ...talosless(3), boot: { firmware: 'uefi-http', offered: 'http://10.0.0.2/talos-amd64.efi' } };
    const [one, two] = [unknownMachine(1, 256), unknownMachine(2, 256)];
    expect(selectClassMachines(specWith(), rackOf(one, two), now).waiting.size).toBe(0);
    const { spec, waiting } = selectClassMachines(specWith(), rackOf(one, two, booted), now);
    expect(spec.machines).toEqual(specWith().machines);
    expect(waiting.get('big')).toMatch(mentions(2, 1, '52:54:00:00:10:03'));
  });

  it('delays selection for a day while it is unreachable', () => {
    const [one, two] = [unknownMachine(1, 256), unknownMachine(2, 256)];
    const unreachable = (hoursAgo: number, memoryGiB = 256, more: Partial<TalosObservation> = {}): Machine => {
      const { talos, ...machine } = unknownMachine(3, memoryGiB, more);
      const at = now - hoursAgo * 3_600_000;
      return { ...machine, lastSeen: at, lastReading: { at, observation: talos! } };
    };
    const reasonWith = (third: Machine) =>
      selectClassMachines(specWith(), rackOf(one, two, third), now).waiting.get('big');
    expect(reasonWith(unreachable(1))).toMatch(mentions(2, '52:54:00:00:10:03'));
    expect(reasonWith(unreachable(25))).toBeUndefined();
    expect(reasonWith(unreachable(1, 64))).toBeUndefined();
    expect(reasonWith(unreachable(1, 256, { mode: 'configured' }))).toBeUndefined();
  });

  it('boots from disk once it is selected and installed', () => {
    const { spec } = selectClassMachines(specWith(), rackOf(unknownMachine(1, 256), unknownMachine(2, 256)), now);
    const rack = rackOf(unknownMachine(1));
    expect(bootIntent(unknownMachine(1), { spec, rack, isInstalled: () => true })).toEqual({
      kind: 'local-disk',
      machine: 'big-1',
    });
  });
});

describe('restoreClassMachines', () => {
  const entriesOf = (spec: RackSpec) =>
    [{ record: { type: 'plan.approved', settings: settingsOf(spec) } }] as unknown as readonly JournalEntry[];
  const memoryOf = (entries: readonly JournalEntry[]) =>
    rackMemory({ entries, pastOf: () => ({ uncertain: false, confirmed: false }), append: async () => undefined });

  it('restores the machines of an approved plan even if they are unreachable', () => {
    const { spec } = selectClassMachines(specWith(), rackOf(unknownMachine(1, 256), unknownMachine(2, 256)), now);
    const recalled = restoreClassMachines(specWith(), memoryOf(entriesOf(spec)), { withRemoved: false });
    expect(recalled.machines).toEqual(spec.machines);
    expect(settingsOf(recalled)).toEqual(settingsOf(spec));
    expect(selectClassMachines(recalled, rackOf(unknownMachine(5, 999)), now).spec).toBe(recalled);
  });

  it('gives the slot of a removed machine to another one until it is released', () => {
    const { spec } = selectClassMachines(specWith(), rackOf(unknownMachine(1, 256), unknownMachine(2, 256)), now);
    const removed = { record: { type: 'machine.removed', machine: 'big-1', macs: [mac(1)] } };
    const entries = [...entriesOf(spec), removed] as ReturnType<typeof entriesOf>;
    const recalled = restoreClassMachines(specWith(), memoryOf(entries), { withRemoved: false });
    expect(chosenOf(recalled)).toEqual([['big-2', mac(2), '10.0.0.51']]);
    const replaced = selectClassMachines(recalled, rackOf(unknownMachine(2, 256), unknownMachine(3, 256)), now).spec;
    expect(chosenOf(replaced)).toContainEqual(['big-1', mac(3), '10.0.0.50']);
    // From then on the name belongs to another machine.
    const since = [...entries, ...entriesOf(replaced)];
    expect(chosenOf(restoreClassMachines(specWith(), memoryOf(since), { withRemoved: false }))).toHaveLength(2);
    // An interrupted removal resumes.
    expect(restoreClassMachines(specWith(), memoryOf(entries), { withRemoved: true }).machines).toEqual(spec.machines);
  });

  it('restores nothing for a deleted class or from a journal without a plan', () => {
    const { spec } = selectClassMachines(specWith(), rackOf(unknownMachine(1, 256), unknownMachine(2, 256)), now);
    expect(
      restoreClassMachines(exampleSpec(), memoryOf(entriesOf(spec)), { withRemoved: false }).machines,
    ).toHaveLength(2);
    expect(restoreClassMachines(specWith(), memoryOf([]), { withRemoved: false })).toEqual(specWith());
  });
});
