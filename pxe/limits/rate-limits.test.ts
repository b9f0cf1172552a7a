import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { Fact } from '../../core/machines/rack.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { seconds } from '../../core/values/millis.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { httpClient } from '../decision/request.fixture.ts';
import { FakeClock } from '../fake-world.fixture.ts';
import { ovmfHttpDiscover } from '../ovmf-requests.fixture.ts';
import {
  createBootRateLimiter,
  defaultRateLimits,
  type IsKnownMachine,
  limitDropEvents,
  limitMachineEvents,
} from './rate-limits.ts';

const from = { address: '10.0.0.9', port: 68 };
const limits = {
  ...defaultRateLimits,
  dhcpPerMachine: { burst: 2, perSecond: 1 },
  dhcpPerPort: { burst: 5, perSecond: 1 },
  tftpPerAddress: { burst: 2, perSecond: 1 },
  dropEvents: { burst: 2, perSecond: 1 },
};

function setUp() {
  const clock = new FakeClock();
  const events: Event[] = [];
  const gate = createBootRateLimiter(limits, clock, (event) => events.push(event));
  const dhcp = (machine: number) => gate.dhcp(new Uint8Array(300).fill(machine, 28, 34), from);
  return { clock, events, gate, dhcp };
}

describe('the rate limiter', () => {
  it('throttles one machine without affecting others', async () => {
    const { dhcp, events, clock } = setUp();
    expect([dhcp(1), dhcp(1), dhcp(1), dhcp(2)]).toEqual([true, true, false, true]);
    expect(events).toEqual([
      { type: 'packet.dropped', from: '10.0.0.9', reason: mentioning('DHCP', '01:01:01:01:01:01') },
    ]);
    await clock.advance(seconds(1));
    expect(dhcp(1)).toBe(true);
  });

  it('admits machines known by MAC address or UUID during a flood from others', () => {
    const { clock } = setUp();
    const { mac, uuid } = httpClient;
    const withoutPort = {
      ...limits,
      dhcpUnknownMachines: { burst: 3, perSecond: 1 },
      dhcpPerMachine: { burst: 9, perSecond: 1 },
    };
    const heard = (isNamed: IsKnownMachine) => {
      const gate = createBootRateLimiter(withoutPort, clock, () => undefined, isNamed);
      for (let machine = 1; machine < 9; machine += 1) gate.dhcp(new Uint8Array(300).fill(machine, 28, 34), from);
      return gate.dhcp(ovmfHttpDiscover, from);
    };
    expect([heard(() => false), heard((its) => its === mac), heard((_, its) => its === uuid)]).toEqual([
      false,
      true,
      true,
    ]);
  });

  it('still admits a known machine whose limit was used up by spoofed packets', () => {
    const { clock } = setUp();
    const { mac, uuid } = httpClient;
    const heard = (isNamed: IsKnownMachine) => {
      const gate = createBootRateLimiter(
        { ...limits, dhcpPerPort: { burst: 50, perSecond: 1 } },
        clock,
        () => undefined,
        isNamed,
      );
      for (let count = 0; count < 20; count += 1) gate.dhcp(ovmfHttpDiscover, from);
      return gate.dhcp(ovmfHttpDiscover, from);
    };
    expect([heard(() => false), heard((its) => its === mac), heard((_, its) => its === uuid)]).toEqual([
      false,
      true,
      true,
    ]);
  });

  it('applies the port limit when every packet has a different MAC address', () => {
    const { dhcp, events } = setUp();
    expect([1, 2, 3, 4, 5, 6].map(dhcp)).toEqual([true, true, true, true, true, false]);
    expect(events).toMatchObject([{ reason: expect.stringMatching(/^DHCP\D*$/) as string }]);
  });

  it('throttles an address that requests too many files', () => {
    const { gate } = setUp();
    expect([gate.tftp(from), gate.tftp(from), gate.tftp(from), gate.tftp({ ...from, address: '10.0.0.10' })]).toEqual([
      true,
      true,
      false,
      true,
    ]);
  });

  it('admits datagrams that are too short to contain a MAC address', () => {
    expect(setUp().gate.dhcp(Uint8Array.of(1), from)).toBe(true);
  });

  it('lets a whole rack power on at once with the default limits', () => {
    const gate = createBootRateLimiter(defaultRateLimits, new FakeClock(), () => undefined);
    const discovers = Array.from({ length: 4000 }, (_, machine) => {
      const datagram = new Uint8Array(300);
      new DataView(datagram.buffer).setUint32(30, machine);
      return gate.dhcp(datagram, from);
    });
    expect(discovers.every(Boolean)).toBe(true);
  });
});

describe('limitMachineEvents', () => {
  it('rate-limits facts and events per machine', async () => {
    const clock = new FakeClock();
    const [events, facts]: [Event[], Fact[]] = [[], []];
    const { emit, observe } = limitMachineEvents(
      { emit: (event) => events.push(event), observe: (fact) => facts.push(fact) },
      limits.dhcpPerMachine,
      clock,
    );
    const other = '02:00:00:00:00:09' as MacAddress;
    for (const mac of [httpClient.mac, httpClient.mac, httpClient.mac, other]) {
      emit({ type: 'boot.addressed', mac, address: '10.0.0.9' });
      observe({ kind: 'address', mac, address: '10.0.0.9' });
    }
    emit({ type: 'file.written', path: 'x', what: 'y' });
    expect([events.length, facts.length]).toEqual([4, 3]);
    await clock.advance(seconds(1));
    observe({ kind: 'address', mac: httpClient.mac, address: '10.0.0.9' });
    expect(facts).toHaveLength(4);
  });
});

describe('limitDropEvents', () => {
  it('rate-limits drop events, counts the suppressed ones and passes other events', async () => {
    const clock = new FakeClock();
    const events: Event[] = [];
    const emit = limitDropEvents((event) => events.push(event), limits.dropEvents, clock);
    const drop: Event = { type: 'packet.dropped', from: '10.0.0.9', reason: 'a flood' };
    for (let count = 0; count < 10; count += 1) emit(drop);
    emit({ type: 'file.written', path: 'x', what: 'y' });
    await clock.advance(seconds(1));
    emit(drop);
    emit(drop);
    expect(events).toEqual([drop, drop, { type: 'file.written', path: 'x', what: 'y' }, { ...drop, untold: 8 }]);
  });
});
