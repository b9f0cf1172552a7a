import { describe, expect, it } from 'vitest';
import type { Emit } from '../../core/event.ts';
import type { UdpOptions } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { packetOf } from '../decision/request.fixture.ts';
import { encodeDhcp } from '../dhcp/encode-dhcp.ts';
import { encodedOption, optionValue } from '../dhcp/option-table.ts';
import { FakeNetwork } from '../fake-world.fixture.ts';
import { message } from './lease-client.fixture.ts';
import { openDhcpServer } from './open-dhcp-server.ts';

const serverAddress = '10.98.0.1';

/** A network with one DHCP server that offers this address to every client. */
class LanWithServer extends FakeNetwork {
  readonly #listeners: UdpOptions[] = [];
  asked = 0;
  readonly #server: string;
  readonly #offered: string;

  constructor(server: string, offered: string) {
    super();
    this.#server = server;
    this.#offered = offered;
  }

  override async openUdp(options: UdpOptions) {
    const socket = await super.openUdp(options);
    this.#listeners.push(options);
    return {
      ...socket,
      send: (bytes: Uint8Array) => {
        if (bytes.length < 240) return;
        this.asked += 1;
        const request = packetOf(bytes);
        const offer = encodeDhcp({
          ...request,
          op: 2,
          yiaddr: this.#offered,
          options: new Map([encodedOption('messageType', 2), encodedOption('serverIdentifier', this.#server)]),
        });
        expect(optionValue(request.options, 'messageType')).toBe(1);
        this.#listeners[0]?.onMessage(offer, { address: this.#server, port: 67 });
      },
    };
  }
}

const open = (network: FakeNetwork, allowOtherServers = false, emit: Emit = () => undefined) =>
  openDhcpServer({
    network,
    files: new MemoryFiles(),
    clock: new VirtualClock(),
    random: { bytes: (count) => new Uint8Array(count).map((_, at) => at + 1) },
    emit,
    interfaceName: 'eth1',
    serverAddress,
    networks: [{ subnet: '10.98.0.0/24', pool: { first: '10.98.0.10', last: '10.98.0.20' }, leaseTime: seconds(600) }],
    path: '/leases',
    allowOtherServers,
  });

describe('openDhcpServer', () => {
  it('refuses to start next to another DHCP server and leaves no socket open', async () => {
    const network = new LanWithServer('10.98.0.2', '10.98.0.77');
    await expect(open(network)).rejects.toMatchObject({
      code: 'pxe/other-dhcp-server',
      exitCode: 3,
      message: mentioning('eth1', '10.98.0.2', '10.98.0.77'),
    });
    expect(network.openSockets).toEqual([]);
  });

  it('starts next to a ProxyDHCP server and ignores its own offers', async () => {
    for (const network of [new LanWithServer('10.98.0.2', '0.0.0.0'), new LanWithServer(serverAddress, '10.98.0.77')]) {
      const opened = await open(network);
      expect(network.asked).toBeGreaterThan(0);
      await opened.close();
      expect(network.openSockets).toEqual([]);
    }
  });

  it('skips the check when another server is allowed', async () => {
    const network = new LanWithServer('10.98.0.2', '10.98.0.77');
    await (await open(network, true)).close();
    expect(network.asked).toBe(0);
  });

  it('rate-limits events about dropped requests', async () => {
    let told = 0;
    const { server, close } = await open(new FakeNetwork(), true, () => (told += 1));
    for (let time = 0; time < 100; time += 1) await server.answer(message('discover', 2, { giaddr: '10.9.0.1' }));
    await close();
    expect(told).toBe(32);
  });
});
