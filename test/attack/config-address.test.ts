import { beforeEach, describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { minutes } from '../../core/values/millis.ts';
import { peImage } from '../../pxe/assets/pe.fixture.ts';
import { ascii, packetOf, withOptions } from '../../pxe/decision/request.fixture.ts';
import { encodeDhcp } from '../../pxe/dhcp/encode-dhcp.ts';
import { bytesOfIpv4 } from '../../pxe/dhcp/ipv4-bytes.ts';
import { FakeClock, FakeFiles, FakeNetwork } from '../../pxe/fake-world.fixture.ts';
import { ConfigUrls } from '../../pxe/http/config-urls.ts';
import { ovmfPxeDiscover, ovmfPxeRequest } from '../../pxe/ovmf-requests.fixture.ts';
import { serveBoots } from '../../pxe/serving/serve-boots.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';

const machine = { chaddr: Uint8Array.of(0x52, 0x54, 0, 0, 0, 1), address: '10.0.0.9' };
/** A second machine in the rack file, with its own config. */
const other = { chaddr: Uint8Array.of(0x52, 0x54, 0, 0, 0, 2), address: '10.0.0.66' };
type Requester = typeof machine;

let clock: FakeClock;
let network: FakeNetwork;
let events: Event[];

/** iPXE requests its script, and every client announces the address that it takes. */
const send = (packet: Uint8Array, { chaddr }: Pick<Requester, 'chaddr'>, options = {}) =>
  network.deliver(
    encodeDhcp({ ...withOptions(packetOf(packet), options), chaddr }),
    { address: '0.0.0.0', port: 68 },
    { address: '255.255.255.255', port: 67 },
  );
const takes = (address: string, { chaddr }: Pick<Requester, 'chaddr'>) =>
  send(ovmfPxeRequest, { chaddr }, { 50: bytesOfIpv4(address), 60: undefined });

/** The config path in the script that is served to a client at this address. */
async function pathFor(from: string): Promise<string> {
  const { body } = await network.request('GET', '/talos-amd64.ipxe', from);
  const script = Buffer.concat(await Array.fromAsync(body as AsyncIterable<Uint8Array>)).toString();
  return /talos\.config=http:\/\/[^/]+(\S+)/.exec(script)?.[1] ?? 'none';
}

async function fetchConfig(path: string, from = machine.address): Promise<string> {
  const response = await network.request('GET', path, from);
  if (!(response.body instanceof Uint8Array)) return String(response.status);
  response.onFinished?.(response.body.length);
  return new TextDecoder().decode(response.body);
}

beforeEach(async () => {
  [clock, network, events] = [new FakeClock(), new FakeNetwork(), []];
  const files = new FakeFiles();
  files.contents.set('/uki', peImage({ '.cmdline': 'talos.platform=metal', '.linux': 'K', '.initrd': 'I' }));
  await serveBoots({
    ...{ network, files, clock, observe: () => undefined, emit: (event) => events.push(event) },
    interfaces: [{ name: 'eth1', address: '10.0.0.1' }],
    ports: { dhcp: 67, proxyDhcp: 4011, tftp: 69, http: 8080 },
    ukis: { amd64: '/uki' },
    configUrls: new ConfigUrls({ clock, random: trueRandom }),
    intentOf: ({ mac }) => ({ kind: 'boot', machine: mac, config: `of ${mac}` }),
  });
  for (const one of [machine, other]) {
    send(ovmfPxeDiscover, one, { 77: ascii('iPXE') });
    takes(one.address, one);
  }
});

const own = `of ${'52:54:00:00:00:01' as MacAddress}`;

describe('the URL of the boot config', () => {
  it('cannot be guessed, and is not used up by a guess', async () => {
    const path = await pathFor(machine.address);
    const secret = path.slice('/config/'.length);
    const guesses = [
      ...['', '/', '?', '?x', '%00', '/..', '#'].map((end) => path + end),
      ...[secret.slice(0, -1), secret.toLowerCase(), '..', '%2e%2e', '*', '__proto__'].map((one) => `/config/${one}`),
      ...[`/${path}`, path.replace('config', 'CONFIG'), `/x/..${path}`, path.replace('/config/', '/config//')],
    ].filter((one) => one !== path);
    for (const guess of guesses) expect([guess, await fetchConfig(guess)]).toEqual([guess, '404']);
    expect(await fetchConfig(path)).toBe(own);
  });

  it("is refused to other clients before, during and after the machine's download", async () => {
    const path = await pathFor(machine.address);
    expect(await fetchConfig(path, other.address)).toBe('404');
    const fetching = await network.request('GET', path, machine.address);
    for (const from of [other.address, machine.address]) expect(await fetchConfig(path, from)).toBe('404');
    fetching.onFinished?.(2);
    expect(await fetchConfig(path, other.address)).toBe('404');
    expect(await fetchConfig(path)).toBe(own);
    for (const from of [other.address, machine.address]) expect(await fetchConfig(path, from)).toBe('404');
    expect(JSON.stringify(events)).not.toContain(path.slice('/config/'.length));
  });

  it('serves only the config of the machine that has the client address', async () => {
    const [path, its] = [await pathFor(machine.address), await pathFor(other.address)];
    expect([await fetchConfig(its), await fetchConfig(path, other.address)]).toEqual(['404', '404']);
    expect([await fetchConfig(path), await fetchConfig(its, other.address)]).toEqual([own, 'of 52:54:00:00:00:02']);
  });

  it("still works after another address requested a script in the machine's name", async () => {
    const path = await pathFor(machine.address);
    takes('10.0.0.77', machine);
    const stolen = await pathFor('10.0.0.77');
    expect(stolen).not.toBe('none');
    // Talos requests its address before it fetches anything.
    takes(machine.address, machine);
    expect(await fetchConfig(stolen, '10.0.0.77')).toBe('404');
    expect(await fetchConfig(path)).toBe(own);
  });

  it('expires after half an hour', async () => {
    const path = await pathFor(machine.address);
    await clock.advance(minutes(31));
    expect(await fetchConfig(path)).toBe('404');
  });
});
