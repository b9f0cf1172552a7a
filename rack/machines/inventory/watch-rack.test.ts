import { describe, expect, it } from 'vitest';
import type { Event } from '../../../core/event.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import type { Machine, TalosObservation } from '../../../core/machines/machine.ts';
import { machineWithMac } from '../../../core/machines/rack.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { macOfBytes, parseMac } from '../../../core/values/mac-address.ts';
import { seconds } from '../../../core/values/millis.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { resolveMachine } from '../matching/resolve-machines.ts';
import { subnetScan } from './scan-subnets.ts';
import { type RackWatchOptions, watchRack } from './watch-rack.ts';

const mac = (last: number) => parseMac(`52:54:00:00:00:0${last}`)!;
const uuid = (digit: number) => `4c4c4544-0051-3010-8051-${String(digit).repeat(12)}`;
const observation = (last: number, macs: readonly number[] = [last]): TalosObservation => ({
  address: `10.0.0.${last}`,
  ...inMaintenance,
  uuid: uuid(last),
  links: macs.map((one) => ({ name: `eth${one}`, mac: mac(one), isUp: true, isPhysical: true })),
});
const spec = {
  machines: [1, 2].map((last) => ({ name: `m${last}`, mac: mac(last), address: `10.0.1.${last}` })),
} as unknown as RackSpec;

function watching(more: Partial<RackWatchOptions> = {}) {
  const events: Event[] = [];
  const remembered: Machine[] = [];
  const clock = new VirtualClock();
  const watch = watchRack({
    spec,
    clock,
    emit: (event) => events.push(event),
    read: () => Promise.reject(new Error('nobody answers')),
    remember: (machine) => remembered.push(machine),
    ...more,
  });
  return { watch, events, remembered, clock };
}

describe('watchRack', () => {
  it('emits one event per change of a machine', () => {
    const { watch, events } = watching();
    for (let time = 0; time < 3; time += 1) watch.observe({ kind: 'talos', observation: observation(1) });
    watch.observe({ kind: 'talos', observation: { ...observation(1), stage: 'installing' } });
    expect(events).toMatchObject([
      { type: 'machine.observed', machine: 'm1', stage: 'maintenance' },
      { type: 'machine.observed', machine: 'm1', stage: 'installing' },
    ]);
  });

  it('does not poll an address that a step is polling', async () => {
    const reads: string[] = [];
    const { watch, clock } = watching({
      read: (address) => {
        reads.push(address);
        return Promise.reject(new Error('unreachable'));
      },
    });
    const end = new AbortController();
    const step = async () => {
      for (let polls = 0; polls < 5; polls += 1) {
        await watch.inspect('10.0.1.1', end.signal).catch(() => undefined);
        await clock.sleep(seconds(2));
      }
      end.abort();
    };
    await Promise.all([step(), watch.scout(seconds(2), end.signal)]);
    expect(reads.filter((address) => address === '10.0.1.1')).toHaveLength(5);
    expect(reads).toContain('10.0.1.2');
  });

  it('holds both machines of a moved NIC and releases them once its owner is clear', () => {
    const { watch, events } = watching();
    watch.observe({ kind: 'talos', observation: observation(1, [1, 3]) });
    watch.observe({ kind: 'talos', observation: observation(2, [2, 3]) });
    expect(events.slice(1).map(({ type }) => type)).toEqual(['machine.held', 'machine.held']);
    for (const entry of spec.machines) {
      expect(resolveMachine(entry, spec, watch.rack())).toMatchObject({
        kind: 'held',
        reason: expect.stringContaining(mac(3)) as string,
      });
    }
    watch.observe({ kind: 'talos', observation: observation(1, [1]) });
    expect(events.slice(3).map(({ type }) => type)).toEqual(['machine.observed', 'machine.observed']);
    for (const entry of spec.machines) expect(resolveMachine(entry, spec, watch.rack()).kind).toBe('found');
  });

  it('reports a spoofed boot request once, keeps polling the machine, and bounds the stored UUIDs', () => {
    const { watch, events } = watching();
    watch.observe({ kind: 'talos', observation: observation(1) });
    for (let number = 0; number < 500; number += 1) {
      const invented = `4c4c4544-0051-3010-8051-${String(number).padStart(12, '0')}`;
      watch.observe({ kind: 'boot', mac: mac(1), uuid: invented, boot: { firmware: 'uefi-http' } });
    }
    expect(events.slice(1)).toMatchObject([{ type: 'machine.claimed', machine: 'm1' }]);
    expect(machineWithMac(watch.rack(), mac(1))).toMatchObject({ uuid: uuid(1), talos: { address: '10.0.0.1' } });
    expect(machineWithMac(watch.rack(), mac(1))?.claimed).toHaveLength(8);
  });

  it('accepts new observations after the host clock is set back', () => {
    const { watch, clock } = watching();
    watch.observe({ kind: 'talos', observation: observation(1) });
    clock.now = () => new Date(0);
    watch.observe({ kind: 'talos', observation: { ...observation(1), stage: 'installing' } });
    expect(machineWithMac(watch.rack(), mac(1))?.talos?.stage).toBe('installing');
  });

  it('does not treat facts from an earlier run as current state', () => {
    const { watch, events, remembered } = watching();
    const machine = {
      macs: [mac(1)],
      uuid: uuid(1),
      address: '10.0.0.1',
      boot: { firmware: 'uefi-http', offered: 'talos.efi' },
      lastReading: { at: 1, observation: observation(1) },
      firstSeen: 1,
      lastSeen: 2,
    };
    watch.observe({ kind: 'known', at: 2, machine });
    expect([events, remembered]).toEqual([[], []]);
    expect(machineWithMac(watch.rack(), mac(1))).toMatchObject({ address: '10.0.0.1' });
    expect(machineWithMac(watch.rack(), mac(1))).not.toHaveProperty('boot');
  });

  it('inspects addresses given by the operator or found by a scan', async () => {
    const leaving = new AbortController();
    const inspected = new Set<string>();
    const clock = new VirtualClock();
    const scan = subnetScan(['10.0.9.1', '10.0.9.2'], {
      clock,
      knock: (address) => (address === '10.0.9.2' ? Promise.resolve() : Promise.reject(new Error('nobody'))),
    });
    const { watch } = watching({
      clock,
      addresses: ['10.0.8.8'],
      scan,
      read: (address) => {
        inspected.add(address);
        if (inspected.size === 4) leaving.abort();
        return Promise.reject(new Error('it does not say who it is'));
      },
    });
    await watch.scout(seconds(2), leaving.signal);
    expect([...inspected].sort()).toEqual(['10.0.1.1', '10.0.1.2', '10.0.8.8', '10.0.9.2']);
  });

  it('bounds the number of spoofed machines without evicting listed or inspected ones', () => {
    const { watch, remembered } = watching();
    watch.observe({ kind: 'boot', mac: mac(1), boot: { firmware: 'uefi-http' } });
    watch.observe({ kind: 'talos', observation: observation(3) });
    for (let number = 0; number < 3000; number += 1) {
      const invented = macOfBytes(Uint8Array.of(2, 0, 0, 0, number >> 8, number));
      watch.observe({ kind: 'boot', mac: invented, uuid: uuid(9), boot: { firmware: 'uefi-http' } });
    }
    expect(watch.rack().machines.size).toBe(1024 + 2);
    for (const one of [1, 3]) expect(machineWithMac(watch.rack(), mac(one))).toBeDefined();
    expect(remembered).toHaveLength(2);
  });

  it('bounds the number of machines that replay the UUID of a listed machine, even inspected ones', () => {
    const byUuid = { ...spec, machines: [{ name: 'm1', uuid: uuid(1), address: '10.0.1.1' }] } as unknown as RackSpec;
    const { watch, events, remembered } = watching({ spec: byUuid });
    watch.observe({ kind: 'talos', observation: observation(1) });
    for (let number = 0; number < 3000; number += 1) {
      const invented = macOfBytes(Uint8Array.of(2, 0, 0, 0, number >> 8, number));
      watch.observe({ kind: 'boot', mac: invented, uuid: uuid(1), boot: { firmware: 'uefi-http' } });
    }
    expect([watch.rack().machines.size, new Set(remembered.map(({ id }) => id)).size]).toEqual([8, 1]);
    expect(machineWithMac(watch.rack(), mac(1))?.talos).toBeDefined();
    expect(events[1]).toMatchObject({ type: 'machine.held' });
  });

  it('does not inspect unlisted machines unless discovery is enabled', async () => {
    const readOf = async (isOpenToAll: boolean) => {
      const leaving = new AbortController();
      const inspected = new Set<string>();
      const clock = new VirtualClock();
      const read = (address: string) => {
        inspected.add(address);
        return Promise.reject(new Error('nobody'));
      };
      const { watch } = watching({ clock, read, isOpenToAll });
      watch.observe({ kind: 'boot', mac: mac(7), boot: { firmware: 'uefi-http' } });
      watch.observe({ kind: 'address', mac: mac(7), address: '10.0.0.7' });
      void clock.sleep(seconds(10)).then(() => leaving.abort());
      await watch.scout(seconds(2), leaving.signal);
      return inspected.has('10.0.0.7');
    };
    expect([await readOf(false), await readOf(true)]).toEqual([false, true]);
  });

  it('scans the rack subnet only while a machine is missing', async () => {
    const sweepsOf = async (read: RackWatchOptions['read'] | undefined) => {
      const leaving = new AbortController();
      const clock = new VirtualClock();
      let sweeps = 0;
      const nearby = async () => void (sweeps += 1);
      const { watch } = watching({ clock, nearby, ...(read === undefined ? {} : { read }) });
      void clock.sleep(seconds(100)).then(() => leaving.abort());
      await watch.scout(seconds(2), leaving.signal);
      return sweeps;
    };
    expect(await sweepsOf(undefined)).toBe(4);
    const addressOf = (address: string) => Number(address.slice(-1));
    expect(await sweepsOf(async (address) => ({ ...observation(addressOf(address)), address }))).toBe(0);
  });

  it('polls the addresses of a large rack in batches, new ones first', async () => {
    const leaving = new AbortController();
    const clock = new VirtualClock();
    const addresses = Array.from({ length: 98 }, (_, index) => `10.0.8.${index + 1}`);
    const inspections: { readonly address: string; readonly at: number }[] = [];
    const { watch } = watching({
      clock,
      addresses,
      read: (address) => {
        inspections.push({ address, at: clock.monotonic() });
        if (inspections.length === 150) {
          watch.observe({ kind: 'address', mac: mac(1), address: '10.0.9.9' });
        }
        if (inspections.length === 220) leaving.abort();
        return Promise.reject(new Error('nobody'));
      },
    });
    await watch.scout(seconds(2), leaving.signal);
    expect(new Set(inspections.slice(0, 100).map(({ address }) => address)).size).toBe(100);
    const together = Object.values(Object.groupBy(inspections, ({ at }) => at)).map((some = []) => some.length);
    expect([Math.max(...together), inspections[100]?.at]).toEqual([20, 2000]);
    expect(inspections.findIndex(({ address }) => address === '10.0.9.9')).toBe(160);
  });
});
