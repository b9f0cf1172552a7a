import { describe, expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import type { Event } from '../event.ts';
import { type MacAddress, macOfBytes } from '../values/mac-address.ts';
import { millis } from '../values/millis.ts';
import { type BootTimelines, foldBoot, maintenanceConfigName } from './boot-timeline.ts';
import { explainStall } from './explain-stall.ts';

const mac = '52:54:00:00:00:01' as MacAddress;
const address = '10.0.0.50';
const start = Date.parse('2026-01-01T00:00:00.000Z');
const file = { address, file: 'talos-amd64.efi', protocol: 'tftp', bytes: 100_000_000 } as const;
const requestEvent = (more: Partial<Extract<Event, { type: 'boot.asked' }>> = {}): Event => ({
  type: 'boot.asked',
  mac,
  service: 'dhcp',
  message: 'discover',
  firmware: 'uefi-pxe',
  architecture: 'x64 UEFI',
  isAnswered: true,
  ...more,
});
const addressed: Event = { type: 'boot.addressed', mac, address };
const decided: Event = { type: 'boot.decided', mac, machine: 'cp-1', firmware: 'uefi-pxe', decision: 'uki-tftp' };
const fetched: Event = {
  type: 'file.served',
  ...file,
  complete: true,
  durationMillis: 10_000,
  tftp: { blockSize: 1468, windowSize: 4, resentBlocks: 3, options: {} },
};

/** Events, each with its time in seconds. */
function fold(...events: readonly (readonly [atSeconds: number, event: Event])[]) {
  const timelines = events.reduce<BootTimelines>(
    (all, [at, event]) => foldBoot(all, { ...event, at: new Date(start + at * 1000).toISOString() }),
    new Map(),
  );
  const timeline = timelines.get(mac);
  return {
    timelines,
    timeline,
    kinds: timeline?.moments.map(({ kind }) => kind),
    stallAt: (atSeconds: number) => timeline && explainStall(timeline, millis(start + atSeconds * 1000)),
  };
}

describe('boot timeline', () => {
  const complete = [
    [0, requestEvent()],
    [0, decided],
    [2, addressed],
    [2, requestEvent({ service: 'proxyDhcp', message: 'request' })],
    [3, { type: 'file.probed', ...file }],
    [3, { type: 'file.started', ...file }],
    [13, fetched],
    [60, { type: 'machine.observed', machine: 'cp-1', address, stage: 'maintenance' }],
  ] as const satisfies readonly (readonly [number, Event])[];

  it('is not evicted by a flood of spoofed machines', () => {
    const invented = Array.from({ length: 5000 }, (_, number) => {
      const other = macOfBytes(Uint8Array.of(2, 0, 0, 0, number >> 8, number));
      return [1, requestEvent({ mac: other })] as const;
    });
    const { timelines, timeline } = fold([0, decided], [0, requestEvent()], ...invented);
    expect([timelines.size, timeline?.machine]).toEqual([257, 'cp-1']);
  });

  it('records the maintenance config download and explains a stall after it', () => {
    const config: Event = {
      type: 'file.served',
      address,
      file: maintenanceConfigName,
      protocol: 'http',
      bytes: 120,
      complete: true,
    };
    const { kinds, timeline, stallAt } = fold(...complete.slice(0, -1), [40, config]);
    expect(kinds?.at(-1)).toBe('configured');
    expect(timeline?.moments.at(-1)?.says).toMatch(mentions('Talos', 120));
    expect(stallAt(100)).toBeUndefined();
    expect(stallAt(200)?.remedy).toContain('boot.maintenanceConfig');
  });

  it('records DISCOVER through to Talos, with transfer rate and retransmissions', () => {
    const { kinds, timeline, stallAt } = fold(...complete);
    expect(kinds).toEqual(['offered', 'addressed', 'proxy-answered', 'probed', 'started', 'fetched', 'talos']);
    expect(timeline).toMatchObject({ machine: 'cp-1', address, firmware: 'uefi-pxe' });
    expect(timeline?.moments[5]?.says).toMatch(
      mentions(100_000_000, 'talos-amd64.efi', 'tftp', '10.0 s', '10.0 MB/s', 3),
    );
    expect(stallAt(100_000)).toBeUndefined();
  });

  it('restarts on the next power-on, but not on a repeated DISCOVER', () => {
    expect(fold([0, requestEvent()], [4, requestEvent()]).kinds).toEqual(['offered', 'offered']);
    expect(fold(...complete, [9000, requestEvent()]).kinds).toEqual(['offered']);
  });

  it.each<[string, readonly (readonly [number, Event])[], number, RegExp]>([
    [
      'a repeated DISCOVER',
      [
        [0, requestEvent()],
        [4, requestEvent()],
      ],
      13,
      /E16.*E51/,
    ],
    ['an offer that was not accepted', [[0, requestEvent()]], 16, /E16/],
    ['no activity after the lease', complete.slice(0, 3), 30, /E55.*E21/],
    ['no activity after port 4011', complete.slice(0, 4), 30, /E55.*E18/],
    ['no activity after the size request', complete.slice(0, 5), 30, /Out of Resources/],
    ['a stalled transfer', complete.slice(0, 6), 200, /NBP filesize/],
    ['an aborted transfer', [...complete.slice(0, 6), [9, { ...fetched, complete: false }]], 40, /E32/],
    ['no Talos after the download', complete.slice(0, 7), 400, /Access Denied/],
  ])('gives a likely cause for %s, but not before the timeout', (_, events, at, shows) => {
    const { stallAt, timeline } = fold(...events);
    expect(stallAt(at)?.shows).toMatch(shows);
    const last = (Date.parse(timeline?.moments.at(-1)?.at ?? '') - start) / 1000;
    expect(stallAt(last + 1)).toBeUndefined();
  });

  it('distinguishes a rejected boot file from a chained loader that sends its own request', () => {
    const fetchedNow = complete.slice(0, 7);
    expect(fold(...fetchedNow, [20, requestEvent()]).stallAt(21)?.shows).toMatch(/^Access Denied/);
    expect(fold(...fetchedNow, [20, requestEvent({ firmware: 'uefi-http' })]).stallAt(21)?.shows).toMatch(
      /^Access Denied/,
    );
    expect(fold(...fetchedNow, [20, requestEvent({ firmware: 'ipxe' })]).stallAt(21)).toBeUndefined();
    expect(fold(...fetchedNow, [200, requestEvent()]).stallAt(201)).toBeUndefined();
  });

  it('does not report a rejected boot file for a machine sent to its disk', () => {
    const script: Event = { type: 'file.served', ...file, file: 'exit.ipxe', complete: true };
    const { kinds, stallAt } = fold(
      [0, requestEvent({ firmware: 'ipxe' })],
      [1, addressed],
      [2, script],
      [10, requestEvent()],
    );
    expect(kinds).toEqual(['offered']);
    expect(stallAt(11)).toBeUndefined();
    expect(fold([0, requestEvent()], [1, addressed], [2, script]).stallAt(1000)).toBeUndefined();
  });

  it('reports no stall for a held machine', () => {
    expect(fold([0, requestEvent({ isAnswered: false })]).stallAt(100)).toBeUndefined();
  });

  it('attributes file events to the current holder of the address', () => {
    const other = '52:54:00:00:00:02' as MacAddress;
    const { timelines } = fold(
      [0, requestEvent()],
      [1, addressed],
      [500, requestEvent({ mac: other })],
      [501, { ...addressed, mac: other }],
      [502, { type: 'file.probed', ...file }],
    );
    expect([...timelines].map(([key, { moments }]) => [key, moments.at(-1)?.kind])).toEqual([
      [mac, 'addressed'],
      [other, 'probed'],
    ]);
  });

  it('bounds the number of entries for a machine in a boot loop', () => {
    expect(fold(...Array.from({ length: 200 }, (_, at) => [at, requestEvent()] as const)).kinds).toHaveLength(64);
  });
});
