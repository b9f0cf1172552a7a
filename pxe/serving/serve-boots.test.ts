import { beforeEach, describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { Fact } from '../../core/machines/rack.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { peImage } from '../assets/pe.fixture.ts';
import type { BootIntent } from '../decision/decide-boot.ts';
import { ascii, packetOf, withOptions } from '../decision/request.fixture.ts';
import { encodeDhcp } from '../dhcp/encode-dhcp.ts';
import { composeDiscover, discoverRandomBytes, probeClients } from '../doctor/probe-client.ts';
import { FakeClock, FakeFiles, FakeNetwork, settle } from '../fake-world.fixture.ts';
import { ConfigUrls } from '../http/config-urls.ts';
import { ovmfHttpDiscover, ovmfPxeDiscover, ovmfPxeRequest } from '../ovmf-requests.fixture.ts';
import { decodeTftp } from '../tftp/decode-tftp.ts';
import { encodeTftp } from '../tftp/encode-tftp.ts';
import { type BootService, type BootServiceOptions, serveBoots } from './serve-boots.ts';

const serverAddress = '10.98.0.1';
const broadcast = { address: '255.255.255.255', port: 67 };
const unconfiguredClient = { address: '0.0.0.0', port: 68 };

let network: FakeNetwork;
let files: FakeFiles;
let events: Event[];
let facts: Fact[];
let intent: BootIntent;
let service: BootService;

beforeEach(async () => {
  network = new FakeNetwork();
  files = new FakeFiles();
  files.contents.set('/srv/amd64', new Uint8Array(100));
  files.contents.set('/srv/arm64', new Uint8Array(200));
  events = [];
  facts = [];
  intent = { kind: 'boot', machine: 'node-1' };
  service = await open();
});

describe('serveBoots', () => {
  it('replies to a broadcast from the socket bound to the interface’s address', () => {
    network.deliver(ovmfPxeDiscover, unconfiguredClient, broadcast);
    expect(network.sent).toMatchObject([
      { from: { address: serverAddress, port: 67 }, to: { address: '255.255.255.255', port: 68 } },
    ]);
  });

  it('answers a doctor probe like firmware, without recording a machine', () => {
    const before = events.length;
    const noise = Uint8Array.from({ length: discoverRandomBytes }, (_, at) => at);
    for (const asker of probeClients.slice(0, 2))
      network.deliver(encodeDhcp(composeDiscover(asker, noise)), unconfiguredClient, broadcast);
    expect(network.sent).toHaveLength(2);
    expect([facts, events.slice(before)]).toEqual([[], []]);
  });

  it('replies to a relay at its source port if requested', () => {
    const relayed = withOptions(packetOf(ovmfPxeDiscover), { 82: Uint8Array.of(19, 0) });
    const relay = { address: '127.0.0.7', port: 41000 };
    network.deliver(encodeDhcp({ ...relayed, giaddr: '127.0.0.7' }), relay, { address: serverAddress, port: 67 });
    expect(network.sent).toMatchObject([{ from: { port: 67 }, to: relay }]);
  });

  it('answers two-step firmware on port 4011 from that port', () => {
    const client = { address: '10.98.0.96', port: 4011 };
    const request = { ...packetOf(ovmfPxeRequest), ciaddr: client.address };
    network.deliver(encodeDhcp(request), client, { address: serverAddress, port: 4011 });
    expect(network.sent).toMatchObject([{ from: { address: serverAddress, port: 4011 }, to: client }]);
  });

  it.each<BootIntent>([
    { kind: 'local-disk', machine: 'node-1' },
    { kind: 'hold', reason: 'not in the rack file' },
  ])('serves nothing over DHCP, TFTP or HTTP for the intent $kind', async (wanted) => {
    intent = wanted;
    network.deliver(ovmfPxeDiscover, unconfiguredClient, broadcast);
    network.deliver(ovmfHttpDiscover, unconfiguredClient, broadcast);
    expect(network.sent).toEqual([]);
    expect((await network.request('GET', '/talos-amd64.efi')).status).toBe(404);
    expect(await fetchOverTftp('talos-amd64.efi')).toBe('error 1');
  });

  it('learns addresses from boot clients and other clients', () => {
    const talos = withOptions(packetOf(ovmfPxeRequest), { 60: undefined, 93: undefined });
    network.deliver(encodeDhcp(talos), unconfiguredClient, broadcast);
    expect(facts).toEqual([{ kind: 'address', mac: '52:54:00:98:00:02', address: '10.98.0.96' }]);
    expect([network.sent, events.slice(1)]).toEqual([[], []]);
  });

  it('reports dropped packets with a reason', () => {
    network.deliver(Uint8Array.of(1, 2, 3), unconfiguredClient, broadcast);
    network.deliver(
      encodeDhcp(withOptions(packetOf(ovmfPxeDiscover), { 93: undefined })),
      unconfiguredClient,
      broadcast,
    );
    expect(events.slice(1)).toMatchObject([
      { type: 'packet.dropped', reason: mentioning('DHCP', 3) },
      { type: 'packet.dropped', reason: mentioning('52:54:00:98:00:02', 93) },
    ]);
  });

  it('reports its listening address and ports', () => {
    expect(events).toEqual([
      {
        type: 'boot.listening',
        interface: 'eth1',
        address: serverAddress,
        services: ['dhcp 67', 'proxydhcp 4011', 'tftp 69', 'http 8080'],
      },
    ]);
  });

  it.each([{ hasDefaultRoute: true }, { isWireless: true }])(
    'rejects an interface with %j before opening sockets, unless it is allowed by name',
    async (facts) => {
      await service.close();
      network.links = [{ name: 'eth1', ipv4: [], ...facts }];
      await expect(open()).rejects.toMatchObject({ code: 'pxe/interface-refused', exitCode: 4 });
      expect(network.openSockets).toEqual([]);
      await open({ allowInterfaces: ['eth1'] });
      expect(network.openSockets).not.toEqual([]);
    },
  );

  it('replies on each interface with that interface’s address', async () => {
    await service.close();
    const openUdp = network.openUdp.bind(network);
    network.openUdp = async (options) => ({
      ...(await openUdp(options)),
      isOfInterface: options.onlyInterface === true,
    });
    const vlan = { name: 'eth1.40', address: '10.40.0.1' };
    service = await open({ interfaces: [{ name: 'eth1', address: serverAddress }, vlan] });
    const relayed = (giaddr: string) => encodeDhcp({ ...packetOf(ovmfHttpDiscover), giaddr });
    network.deliver(relayed('10.98.0.7'), { address: '10.98.0.7', port: 67 }, { address: serverAddress, port: 67 });
    network.deliver(relayed('10.40.0.7'), { address: '10.40.0.7', port: 67 }, { address: vlan.address, port: 67 });
    expect(network.sent.map(({ from, to, bytes }) => [from.address, to.address, packetOf(bytes).file])).toEqual([
      [serverAddress, '10.98.0.7', `http://${serverAddress}:8080/talos-amd64.efi`],
      [vlan.address, '10.40.0.7', `http://${vlan.address}:8080/talos-amd64.efi`],
    ]);
  });

  it('limits the TFTP block size to the interface MTU', async () => {
    await service.close();
    network.links = [{ name: 'eth1', ipv4: [], mtuBytes: 1400 }];
    service = await open();
    network.deliver(ovmfPxeDiscover, unconfiguredClient, broadcast);
    const options = new Map([['blksize', '1468']]);
    const request = encodeTftp({ kind: 'read', file: 'talos-amd64.efi', mode: 'octet', options });
    network.deliver(request, { address: '10.98.0.96', port: 1833 }, { address: serverAddress, port: 69 });
    await settle();
    expect(decodeTftp(network.sent[1]?.bytes ?? ascii(''))).toMatchObject({ options: new Map([['blksize', '1368']]) });
  });

  it('throttles a flooding machine and answers the others', () => {
    for (let count = 0; count < 40; count += 1) network.deliver(ovmfPxeDiscover, unconfiguredClient, broadcast);
    expect(network.sent).toHaveLength(16);
    const other = { ...packetOf(ovmfPxeDiscover), chaddr: Uint8Array.of(2, 0, 0, 0, 0, 9) };
    network.deliver(encodeDhcp(other), unconfiguredClient, broadcast);
    expect(network.sent).toHaveLength(17);
    expect(events.some(({ type }) => type === 'packet.dropped')).toBe(true);
  });

  describe('a machine with a maintenance config', () => {
    const config = 'kind: KmsgLogConfig';
    const ipxe = encodeDhcp(withOptions(packetOf(ovmfPxeDiscover), { 77: ascii('iPXE') }));
    const script = async () => {
      const { status, body } = await network.request('GET', '/talos-amd64.ipxe');
      expect(status).toBe(200);
      return Buffer.concat(await Array.fromAsync(body as AsyncIterable<Uint8Array>)).toString();
    };
    /** Simulates the DHCPREQUEST of a running OS. */
    const takes = (address: string, chaddr = packetOf(ovmfPxeRequest).chaddr) => {
      const ip = Uint8Array.from(address.split('.').map(Number));
      network.deliver(
        encodeDhcp({ ...withOptions(packetOf(ovmfPxeRequest), { 50: ip, 60: undefined }), chaddr }),
        unconfiguredClient,
        broadcast,
      );
    };

    beforeEach(async () => {
      await service.close();
      const uki = peImage({ '.cmdline': 'talos.platform=metal', '.linux': 'KERNEL', '.initrd': 'INITRD' });
      files.contents.set('/srv/amd64', uki);
      let made = 0;
      const configUrls = new ConfigUrls({
        clock: new FakeClock(),
        random: { bytes: (count) => new Uint8Array(count).fill((made += 1)) },
      });
      intent = { kind: 'boot', machine: 'node-1', config };
      service = await open({ configUrls });
      network.deliver(ipxe, unconfiguredClient, broadcast);
      takes('10.0.0.9');
    });

    it('gets a one-time config URL in its kernel command line', async () => {
      const [, path = ''] =
        /initrd=talos-amd64.initrd talos.config=http:\S+?(\/config\/\S+) /.exec(await script()) ?? [];
      const response = await network.request('GET', path);
      expect(response).toMatchObject({ status: 200, headers: { 'Content-Length': String(config.length) } });
      response.onFinished?.(config.length);
      expect((await network.request('GET', path)).status).toBe(404);
      expect(events.at(-2)).toMatchObject({ type: 'file.served', file: 'maintenance config', complete: true });
      expect(JSON.stringify(events)).not.toContain(path);
    });

    it('gets a new URL with each script, which invalidates the previous one', async () => {
      const [first, second] = [await script(), await script()].map((text) => /\/config\/\S+/.exec(text)?.[0] ?? '');
      expect(first).not.toBe(second);
      expect((await network.request('GET', first ?? '')).status).toBe(404);
      expect((await network.request('GET', second ?? '')).status).toBe(200);
    });

    it.each([
      ['another machine has taken its address', () => takes('10.0.0.9', Uint8Array.of(2, 0, 0, 0, 0, 9))],
      ['the script is requested from another address', () => takes('10.0.0.77')],
      ['its intent has no config', () => (intent = { kind: 'boot', machine: 'node-1' })],
    ])('gets no URL when %s', async (_, happens) => {
      happens();
      expect(await script()).not.toContain('talos.config');
    });
  });

  it('uses the factory’s kernel command line if there is one', async () => {
    await service.close();
    const uki = peImage({ '.cmdline': 'of-the-uki', '.linux': 'KERNEL', '.initrd': 'INITRD' });
    files.contents.set('/srv/amd64', uki);
    service = await open({ commandLines: { amd64: 'of-the-factory' } });
    network.deliver(
      encodeDhcp(withOptions(packetOf(ovmfPxeDiscover), { 77: ascii('iPXE') })),
      unconfiguredClient,
      broadcast,
    );
    const { body } = await network.request('GET', '/talos-amd64.ipxe');
    const text = Buffer.concat(await Array.fromAsync(body as AsyncIterable<Uint8Array>)).toString();
    expect(text).toContain(' initrd=talos-amd64.initrd of-the-factory\n');
  });

  it('refuses to start without the UKI and leaves no socket open', async () => {
    await service.close();
    files.contents.delete('/srv/arm64');
    await expect(open()).rejects.toMatchObject({
      code: 'pxe/uki-missing',
      message: expect.stringContaining('/srv/arm64') as string,
    });
    expect(network.openSockets).toEqual([]);
  });

  it('closes its sockets when a port is in use', async () => {
    await service.close();
    const openUdp = network.openUdp.bind(network);
    network.openUdp = (options) => (options.port === 67 ? Promise.reject(new Error('taken')) : openUdp(options));
    await expect(open()).rejects.toThrow('taken');
    expect(network.openSockets).toEqual([]);
    await expect(network.request('GET', '/')).rejects.toThrow('no server is listening');
  });
});

/** Summarizes the first response to a read request. */
async function fetchOverTftp(file: string): Promise<string> {
  const before = network.sent.length;
  const request = encodeTftp({ kind: 'read', file, mode: 'octet', options: new Map() });
  network.deliver(request, { address: '10.98.0.96', port: 1833 }, { address: serverAddress, port: 69 });
  await settle();
  const answer = decodeTftp(network.sent[before]?.bytes ?? ascii(''));
  if (answer.kind === 'data') return `${answer.data.length} bytes`;
  return answer.kind === 'error' ? `error ${answer.code}` : answer.kind;
}

function open(more: Partial<BootServiceOptions> = {}): Promise<BootService> {
  return serveBoots({
    network,
    files,
    clock: new FakeClock(),
    emit: (event) => events.push(event),
    observe: (fact) => facts.push(fact),
    interfaces: [{ name: 'eth1', address: serverAddress }],
    ports: { dhcp: 67, proxyDhcp: 4011, tftp: 69, http: 8080 },
    ukis: { amd64: '/srv/amd64', arm64: '/srv/arm64' },
    intentOf: () => intent,
    ...more,
  });
}
