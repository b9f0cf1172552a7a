import fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { seconds } from '../../core/values/millis.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { bytesOfIpv4 } from '../dhcp/ipv4-bytes.ts';
import { encodedOption } from '../dhcp/option-table.ts';
import { DhcpServer, type ExpectedClients } from './dhcp-server.ts';
import { type MessageFields, message, replyOption, summarizeReply } from './lease-client.fixture.ts';
import { type LeaseNetworkOptions, leaseNetwork } from './lease-network.ts';
import { LeaseStore } from './lease-store.ts';

const serverAddress = '10.0.0.1';
const macOf = (client: number) => parseMac(`52540000 00${client.toString(16).padStart(2, '0')}`.replace(' ', ''))!;
const home: LeaseNetworkOptions = {
  subnet: '10.0.0.0/24',
  pool: { first: '10.0.0.10', last: '10.0.0.19' },
  reservations: [{ mac: macOf(1), address: '10.0.0.101', hostName: 'cp-1' }],
  excluded: [serverAddress, '10.0.0.15'],
  gateway: '10.0.0.254',
  nameservers: ['10.0.0.53', '10.0.0.54'],
  leaseTime: seconds(600),
};
const behindRelay: LeaseNetworkOptions = {
  subnet: '10.7.0.0/24',
  pool: { first: '10.7.0.10', last: '10.7.0.19' },
  leaseTime: seconds(600),
};

let files: MemoryFiles;
let now: number;
let inUse: Set<string>;
let probed: string[];
let events: Event[];
let server: DhcpServer;

async function start(networks = [home, behindRelay], awaited?: ExpectedClients) {
  server = new DhcpServer({
    serverAddress,
    networks: networks.map(leaseNetwork),
    store: await LeaseStore.open('/leases', files),
    probe: async (address) => {
      probed.push(address);
      return inUse.has(address);
    },
    clock: { now: () => new Date(now) },
    emit: (event) => events.push(event),
    ...(awaited === undefined ? {} : { awaited }),
  });
}

beforeEach(async () => {
  files = new MemoryFiles();
  now = 1_000_000;
  inUse = new Set();
  probed = [];
  events = [];
  await start();
});

const sendRequest = async (kind: Parameters<typeof message>[0], client: number, fields?: MessageFields) =>
  summarizeReply(await server.answer(message(kind, client, fields)));

/** Sends DISCOVER and REQUEST, like a client that accepts the offer. */
async function lease(client: number, fields: MessageFields = {}): Promise<string> {
  const offer = await server.answer(message('discover', client, fields));
  if (offer === undefined) throw new Error('no offer');
  const requestedAddress = offer.yiaddr;
  expect(await sendRequest('request', client, { ...fields, requestedAddress, serverIdentifier: serverAddress })).toBe(
    `ack ${requestedAddress}`,
  );
  return requestedAddress;
}

describe('DISCOVER', () => {
  it('gets a pool address with the network options', async () => {
    const offer = await server.answer(message('discover', 2));
    expect(offer?.yiaddr).toMatch(/^10\.0\.0\.1[0-9]$/);
    expect([
      replyOption(offer, 'serverIdentifier'),
      replyOption(offer, 'subnetMask'),
      replyOption(offer, 'router'),
    ]).toEqual([serverAddress, '255.255.255.0', ['10.0.0.254']]);
    expect(replyOption(offer, 'domainNameServer')).toEqual(['10.0.0.53', '10.0.0.54']);
    expect([
      replyOption(offer, 'leaseTime'),
      replyOption(offer, 'renewalTime'),
      replyOption(offer, 'rebindingTime'),
    ]).toEqual([600, 300, 525]);
  });

  it('gets the reserved address and hostname from the rack file', async () => {
    const offer = await server.answer(message('discover', 1, { requestedAddress: '10.0.0.12' }));
    expect([summarizeReply(offer), replyOption(offer, 'hostName')]).toEqual(['offer 10.0.0.101', 'cp-1']);
  });

  it('gets the requested address if it is free and in the pool', async () => {
    expect(await sendRequest('discover', 2, { requestedAddress: '10.0.0.17' })).toBe('offer 10.0.0.17');
    for (const address of ['10.0.0.101', '10.0.0.15', '10.0.0.99', '10.9.9.9', '10.0.0.17']) {
      expect(await sendRequest('discover', 3, { requestedAddress: address })).not.toBe(`offer ${address}`);
    }
  });

  it('gets the same address again, both while bound and after a release', async () => {
    const address = await lease(2);
    expect(await sendRequest('discover', 2)).toBe(`offer ${address}`);
    await sendRequest('release', 2, { ciaddr: address, serverIdentifier: serverAddress });
    now += 10_000_000;
    expect(await sendRequest('discover', 2)).toBe(`offer ${address}`);
  });

  it('skips an address that is in use', async () => {
    inUse = new Set(['10.0.0.10', '10.0.0.11', '10.0.0.12']);
    const given = [await lease(2), await lease(3), await lease(4)];
    for (const address of inUse) expect(given).not.toContain(address);
    inUse = new Set(['10.0.0.101']);
    expect(await sendRequest('discover', 1)).not.toBe('offer 10.0.0.101');
    expect(events).toContainEqual({ type: 'lease.changed', mac: macOf(1), address: '10.0.0.101', state: 'conflict' });
  });

  it('does not probe an address again while the client holds it', async () => {
    const address = await lease(2);
    await sendRequest('discover', 2);
    await sendRequest('request', 2, { ciaddr: address });
    expect(probed).toEqual([address]);
  });

  it('gets the same offer when repeated during the first search', async () => {
    const both = await Promise.all([sendRequest('discover', 2), sendRequest('discover', 2)]);
    expect(both[0]).toBe(both[1]);
    expect(probed).toHaveLength(1);
  });

  it('gets no offer while the pool is exhausted, and one after a lease expires', async () => {
    const given = new Set<string>();
    for (let client = 10; client < 19; client += 1) given.add(await lease(client));
    expect(given.size).toBe(9);
    expect(given).not.toContain('10.0.0.15');
    expect(await sendRequest('discover', 20)).toBe('silence');
    expect(events.at(-1)).toMatchObject({ type: 'packet.dropped', reason: mentioning('10.0.0.0/24') });
    now += 600_001;
    expect(await sendRequest('discover', 20)).toMatch(/^offer/);
  });

  it('keeps addresses for expected machines regardless of other clients', async () => {
    const awaited = new Set<string>([macOf(1), macOf(2), macOf(3)]);
    await start([home], { count: awaited.size, includes: (client) => awaited.has(client) });
    const taken = [await lease(2)];
    for (let client = 10; client < 40; client += 1) {
      const reply = await sendRequest('discover', client);
      if (reply !== 'silence') taken.push(reply);
    }
    expect(taken).toHaveLength(8);
    expect(await sendRequest('discover', 10)).toMatch(/^offer/);
    expect([await sendRequest('discover', 1), await sendRequest('discover', 3)]).toEqual([
      'offer 10.0.0.101',
      expect.stringMatching(/^offer 10\.0\.0\.1\d$/) as string,
    ]);
    expect(await sendRequest('discover', 40)).toBe('silence');
  });

  it('holds an offer for one minute', async () => {
    const [, address] = (await sendRequest('discover', 2)).split(' ');
    expect(await sendRequest('discover', 3, { requestedAddress: address! })).not.toBe(`offer ${address}`);
    now += 60_001;
    expect(await sendRequest('discover', 4, { requestedAddress: address! })).toBe(`offer ${address}`);
  });
});

describe('REQUEST', () => {
  it('is acknowledged only after the lease is on disk', async () => {
    const { yiaddr } = (await server.answer(message('discover', 2)))!;
    const written = Promise.withResolvers<undefined>();
    const append = files.appendDurably.bind(files);
    files.appendDurably = async (path, text) => {
      await written.promise;
      await append(path, text);
    };
    let answered = false;
    const ack = server
      .answer(message('request', 2, { requestedAddress: yiaddr, serverIdentifier: serverAddress }))
      .finally(() => (answered = true));
    await new Promise(setImmediate);
    expect(answered).toBe(false);
    written.resolve(undefined);
    expect(summarizeReply(await ack)).toBe(`ack ${yiaddr}`);
    expect(await files.readText('/leases')).toContain(`"address":"${yiaddr}"`);
  });

  it('gets no reply and no lease when the lease cannot be written', async () => {
    const { yiaddr } = (await server.answer(message('discover', 2)))!;
    files.appendDurably = () => Promise.reject(new Error('the disk is full'));
    await expect(
      server.answer(message('request', 2, { requestedAddress: yiaddr, serverIdentifier: serverAddress })),
    ).rejects.toThrow('the disk is full');
    now += 60_001;
    expect(await sendRequest('discover', 3, { requestedAddress: yiaddr })).toBe(`offer ${yiaddr}`);
  });

  it('for another server withdraws the offer', async () => {
    const { yiaddr } = (await server.answer(message('discover', 2)))!;
    expect(await sendRequest('request', 2, { requestedAddress: yiaddr, serverIdentifier: '10.0.0.2' })).toBe('silence');
    expect(await sendRequest('discover', 3, { requestedAddress: yiaddr })).toBe(`offer ${yiaddr}`);
  });

  it('for an address that was not offered gets a NAK', async () => {
    await sendRequest('discover', 2);
    expect(await sendRequest('request', 2, { requestedAddress: '10.0.0.99', serverIdentifier: serverAddress })).toBe(
      'nak',
    );
    expect(await sendRequest('request', 3, { requestedAddress: '10.0.0.12', serverIdentifier: serverAddress })).toBe(
      'nak',
    );
  });

  it.each(['renewing', 'rebooting'])('extends the lease when the client is %s', async (how) => {
    const address = await lease(2);
    now += 500_000;
    const fields = how === 'renewing' ? { ciaddr: address } : { requestedAddress: address };
    expect(await sendRequest('request', 2, fields)).toBe(`ack ${address}`);
    now += 500_000;
    expect(await sendRequest('discover', 3, { requestedAddress: address })).not.toBe(`offer ${address}`);
  });

  it('for an address in another subnet gets a NAK', async () => {
    expect(await sendRequest('request', 2, { requestedAddress: '192.168.1.5' })).toBe('nak');
    expect(await sendRequest('request', 2, { ciaddr: '192.168.1.5' })).toBe('nak');
  });

  it('from an unknown client is ignored unless another client holds the address', async () => {
    expect(await sendRequest('request', 2, { requestedAddress: '10.0.0.12' })).toBe('silence');
    expect(await sendRequest('request', 2, { ciaddr: '10.0.0.12' })).toBe('silence');
    const address = await lease(3);
    expect(await sendRequest('request', 2, { requestedAddress: address })).toBe('nak');
    expect(await sendRequest('request', 2, { ciaddr: address })).toBe('nak');
  });

  it('for an old address gets a NAK once the rack file reserves another', async () => {
    const address = await lease(2);
    await start([{ ...home, reservations: [{ mac: macOf(2), address: '10.0.0.102' }] }]);
    expect(await sendRequest('request', 2, { ciaddr: address })).toBe('nak');
    expect(await lease(2)).toBe('10.0.0.102');
  });
});

describe('RELEASE, DECLINE and INFORM', () => {
  it('releases only the client’s own address', async () => {
    const address = await lease(2);
    await sendRequest('release', 3, { ciaddr: address, serverIdentifier: serverAddress });
    expect(await sendRequest('discover', 4, { requestedAddress: address })).not.toBe(`offer ${address}`);
    await sendRequest('release', 2, { ciaddr: address, serverIdentifier: serverAddress });
    expect(await sendRequest('discover', 5, { requestedAddress: address })).toBe(`offer ${address}`);
  });

  it('does not offer a declined address for ten minutes', async () => {
    const address = await lease(2);
    inUse.add(address);
    await sendRequest('decline', 3, { requestedAddress: address, serverIdentifier: serverAddress });
    expect(await sendRequest('discover', 2)).toBe(`offer ${address}`);
    await sendRequest('decline', 2, { requestedAddress: address, serverIdentifier: serverAddress });
    for (const client of [2, 4]) {
      expect(await sendRequest('discover', client, { requestedAddress: address })).not.toBe(`offer ${address}`);
    }
    inUse.delete(address);
    now += 600_001;
    expect(await sendRequest('discover', 5, { requestedAddress: address })).toBe(`offer ${address}`);
  });

  it('restores a lease that was released by a forged message and is still in use', async () => {
    const address = await lease(2);
    await sendRequest('release', 2, { ciaddr: address, serverIdentifier: serverAddress });
    inUse.add(address);
    expect(await sendRequest('discover', 3, { requestedAddress: address })).not.toBe(`offer ${address}`);
    expect(await sendRequest('request', 2, { ciaddr: address })).toBe(`ack ${address}`);
  });

  it('ignores a DECLINE when no other host uses the address', async () => {
    const addresses = [await lease(1), await lease(2)];
    for (const [index, requestedAddress] of addresses.entries()) {
      await sendRequest('decline', index + 1, { requestedAddress, serverIdentifier: serverAddress });
    }
    expect([
      await sendRequest('request', 1, { ciaddr: addresses[0]! }),
      await sendRequest('request', 2, { ciaddr: addresses[1]! }),
    ]).toEqual(addresses.map((address) => `ack ${address}`));
  });

  it('answers INFORM without a lease', async () => {
    const reply = await server.answer(message('inform', 2, { ciaddr: '10.0.0.99' }));
    expect([summarizeReply(reply), reply?.ciaddr, replyOption(reply, 'leaseTime')]).toEqual([
      'ack',
      '10.0.0.99',
      undefined,
    ]);
    expect(replyOption(reply, 'router')).toEqual(['10.0.0.254']);
    expect(await files.readText('/leases')).toBeUndefined();
  });
});

describe('a relay', () => {
  it('gets an address in its own subnet for the client', async () => {
    const offer = await server.answer(message('discover', 2, { giaddr: '10.7.0.1' }));
    expect(offer?.yiaddr).toMatch(/^10\.7\.0\.1\d$/);
    expect(offer?.giaddr).toBe('10.7.0.1');
    expect(probed).toEqual([]);
  });

  it('may select another subnet with RFC 3527 or RFC 3011', async () => {
    const link = [encodedOption('relayAgentInformation', [[5, bytesOfIpv4('10.7.0.0')]])];
    const selected = [encodedOption('subnetSelection', '10.7.0.0')];
    const first = await server.answer(message('discover', 2, { giaddr: '10.9.0.1', options: link }));
    const second = await server.answer(message('discover', 3, { giaddr: '10.9.0.1', options: selected }));
    expect([first?.yiaddr, second?.yiaddr]).toEqual([
      expect.stringMatching(/^10\.7\./) as string,
      expect.stringMatching(/^10\.7\./) as string,
    ]);
    expect(replyOption(second, 'subnetSelection')).toBe('10.7.0.0');
    expect([...(first?.options ?? [])].at(-1)?.[0]).toBe(82);
  });

  it('is required for subnet selection', async () => {
    const options = [encodedOption('relayAgentInformation', [[5, bytesOfIpv4('10.7.0.0')]])];
    options.push(encodedOption('subnetSelection', '10.7.0.0'));
    expect(await sendRequest('discover', 2, { options })).toMatch(/^offer 10\.0\.0\./);
    const standIn = [encodedOption('relayAgentInformation', [[11, bytesOfIpv4('10.0.0.66')]])];
    const offer = await server.answer(message('discover', 3, { options: standIn }));
    expect(replyOption(offer, 'serverIdentifier')).toBe(serverAddress);
  });

  it('gets no reply for a subnet without a pool', async () => {
    expect(await sendRequest('discover', 2, { giaddr: '10.9.0.1' })).toBe('silence');
    expect(events.at(-1)).toMatchObject({ type: 'packet.dropped' });
  });

  it('may override the server identifier to receive renewals (RFC 5107)', async () => {
    const options = [encodedOption('relayAgentInformation', [[11, bytesOfIpv4('10.7.0.1')]])];
    const offer = await server.answer(message('discover', 2, { giaddr: '10.7.0.1', options }));
    expect(replyOption(offer, 'serverIdentifier')).toBe('10.7.0.1');
    const requestedAddress = offer!.yiaddr;
    const fields = { giaddr: '10.7.0.1', options, requestedAddress, serverIdentifier: '10.7.0.1' };
    expect(await sendRequest('request', 2, fields)).toBe(`ack ${requestedAddress}`);
  });

  it('is not needed for a renewal, which the client sends directly', async () => {
    const address = await lease(2, { giaddr: '10.7.0.1' });
    expect(await sendRequest('request', 2, { ciaddr: address })).toBe(`ack ${address}`);
  });
});

describe('a restart', () => {
  it('keeps every lease', async () => {
    const [mine, other] = [await lease(2), await lease(3)];
    await start();
    expect(await sendRequest('request', 2, { ciaddr: mine })).toBe(`ack ${mine}`);
    expect(await sendRequest('discover', 4, { requestedAddress: other })).not.toBe(`offer ${other}`);
  });
});

describe('any sequence of messages', () => {
  it('never acknowledges one address to two clients at a time', async () => {
    const kind = fc.constantFrom('discover', 'request', 'release', 'decline', 'wait', 'restart');
    const step = fc.record({
      kind,
      client: fc.integer({ min: 1, max: 14 }),
      last: fc.integer({ min: 8, max: 20 }),
      how: fc.constantFrom('selecting', 'reboot', 'renew'),
    });
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 60 }), async (steps) => {
        files = new MemoryFiles();
        await start();
        const held = new Map<string, { client: number; until: number }>();
        for (const { kind, client, last, how } of steps) {
          const address = `10.0.0.${last}`;
          if (kind === 'wait') now += 200_000;
          if (kind === 'restart') await start();
          if (kind === 'wait' || kind === 'restart') continue;
          const fields =
            kind === 'release' || (kind === 'request' && how === 'renew')
              ? { ciaddr: address }
              : {
                  requestedAddress: address,
                  ...(kind === 'discover' || how === 'reboot' ? {} : { serverIdentifier: serverAddress }),
                };
          const reply = await server.answer(message(kind, client, fields));
          if (kind === 'release' && held.get(address)?.client === client) held.delete(address);
          if (!summarizeReply(reply).startsWith('ack ')) continue;
          const holder = held.get(reply!.yiaddr);
          expect(holder === undefined || holder.client === client || holder.until <= now).toBe(true);
          expect(reply!.yiaddr).not.toBe('10.0.0.15');
          held.set(reply!.yiaddr, { client, until: now + 600_000 });
        }
      }),
    );
  });
});
