import type { Clock } from '../../core/ports.ts';
import { millis } from '../../core/values/millis.ts';
import type { MachineScenario } from '../scenario.ts';
import type { SeededRandom } from '../seeded-random.ts';
import { pace } from '../time/pace.ts';
import { sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import { type DhcpMessage, type DhcpOption, ipv4Bytes, readDhcp, writeDhcp } from './dhcp-wire.ts';
import { evaluateOffer, type Offer } from './evaluate-offer.ts';
import { downloadByHttp } from './firmware-http.ts';
import { downloadByTftp } from './firmware-tftp.ts';
import { Inbox } from './inbox.ts';
import type { LanPort } from './lan-relay.ts';

export interface FirmwareDeps {
  readonly machine: MachineScenario;
  readonly clock: Clock;
  /** Clock for timeouts on the boot server, which does not run at the simulation's speed. */
  readonly timeoutClock: Clock;
  readonly random: SeededRandom;
  readonly signal: AbortSignal;
  /** Connects to the LAN; DHCP replies go to the callback. */
  plug(onDhcp: (message: DhcpMessage, sizeBytes: number) => void): Promise<LanPort>;
}

interface Reply {
  readonly message: DhcpMessage;
  readonly sizeBytes: number;
}

/**
 * Runs one UEFI network boot: DISCOVER until a boot file is offered, REQUEST the address, download the file. Returns
 * false if the firmware falls through to its next boot option, the local disk.
 */
export async function bootFromNetwork(world: FirmwareDeps): Promise<boolean> {
  const { clock, timeoutClock, signal, machine } = world;
  const replies = new Inbox<Reply>(timeoutClock, signal);
  const lan = await world.plug((message, sizeBytes) => replies.put({ message, sizeBytes }));

  try {
    const chosen = await discover();
    if (chosen === undefined || !(await requestAddress(chosen.address, chosen.server))) return false;
    const { address: localAddress } = chosen;
    const boot =
      chosen.boot.kind === 'ask-4011' ? await queryBootServer(localAddress, chosen.boot.server) : chosen.boot;
    if (boot?.kind === 'url') {
      return (await downloadByHttp({ url: boot.url, localAddress, clock: timeoutClock, signal })) !== undefined;
    }
    if (boot?.kind !== 'file') return false;
    return (
      (await downloadByTftp({
        lan,
        localAddress,
        clock: timeoutClock,
        server: boot.server,
        file: boot.file,
        signal,
      })) !== undefined
    );
  } finally {
    await lan.close();
  }

  async function discover() {
    for (const wait of pace.discoverBackoff) {
      const startedAt = clock.monotonic();
      const xid = newXid();
      lan.broadcast(buildRequest(xid, 1, []));
      const heard = await replies.collect(pace.offerWindow, () => false);
      const offers = heard.map((reply) => evaluate(reply, xid, 2));
      const lease = offers.find((offer) => offer.kind === 'address');
      const boot =
        offers.find((offer) => offer.kind === 'file' || offer.kind === 'url') ??
        offers.find((offer) => offer.kind === 'ask-4011' || offer.kind === 'cancelled') ??
        lease?.boot;
      if (boot?.kind === 'cancelled') return undefined;
      if (lease !== undefined && boot !== undefined) return { address: lease.address, server: lease.server, boot };
      const rest = millis(Math.max(0, startedAt + wait - clock.monotonic()));
      if (!(await sleepUnlessAborted(rest, clock, signal))) return undefined;
    }
    return undefined;
  }

  async function requestAddress(address: string, server: string): Promise<boolean> {
    const xid = newXid();
    for (const wait of pace.requestBackoff) {
      lan.broadcast(
        buildRequest(xid, 3, [
          [50, ipv4Bytes(address)],
          [54, ipv4Bytes(server)],
        ]),
      );
      const isAck = (reply: Reply) => {
        const verdict = evaluate(reply, xid, 5);
        return verdict.kind === 'address' && verdict.server === server;
      };
      if ((await replies.collect(wait, isAck)).some(isAck)) return true;
    }
    return false;
  }

  /** Two-step boot of PXE 2.1: sends a REQUEST to the boot server's port 4011, from port 4011 as EDK2 does. */
  async function queryBootServer(address: string, server: string): Promise<Offer | undefined> {
    const socket = await lan.openSocket({ address, port: 4011 }, (bytes) => {
      const message = readDhcp(bytes);
      if (message !== undefined) replies.put({ message, sizeBytes: bytes.length });
    });
    try {
      const xid = newXid();
      for (const wait of pace.requestBackoff) {
        socket.send(writeDhcp({ ...buildRequest(xid, 3, []), ciaddr: address }), { address: server, port: 4011 });
        const isFile = (reply: Reply) => evaluate(reply, xid, 5).kind === 'file';
        const found = (await replies.collect(wait, isFile)).find(isFile);
        if (found !== undefined) return evaluate(found, xid, 5);
      }
      return undefined;
    } finally {
      await socket.close();
    }
  }

  function newXid(): number {
    return new DataView(world.random.bytes(4).buffer).getUint32(0);
  }

  function evaluate({ message, sizeBytes }: Reply, xid: number, expected: 2 | 5): Offer {
    return evaluateOffer(message, { xid, mac: machine.mac, sizeBytes, expected }, machine.firmware.transport);
  }

  function buildRequest(xid: number, type: number, more: readonly DhcpOption[]): DhcpMessage {
    return {
      op: 1,
      hops: 0,
      xid,
      flags: 0x8000,
      ciaddr: '0.0.0.0',
      yiaddr: '0.0.0.0',
      siaddr: '0.0.0.0',
      giaddr: '0.0.0.0',
      mac: machine.mac,
      file: '',
      options: [[53, Uint8Array.of(type)], ...more, ...firmwareOptions(machine, type)],
    };
  }
}

/** The options that OVMF sends besides the message type. Its REQUEST has the bytes of option 57 swapped. */
function firmwareOptions({ firmware, uuid, mac }: MachineScenario, type: number): readonly DhcpOption[] {
  const wanted =
    firmware.transport === 'http'
      ? [1, 3, 6, 12, 15, 43, 60, 67, 97]
      : [1, 2, 3, 4, 5, 6, 12, 13, 15, 17, 18, 22, 23, 28, 40, 41, 42, 43, 50, 51, 54, 58, 59, 60, 66, 67, 97];
  const architecture = String(firmware.architecture).padStart(5, '0');
  const vendor = `${firmware.transport === 'http' ? 'HTTPClient' : 'PXEClient'}:Arch:${architecture}:UNDI:003001`;
  return [
    [57, type === 1 ? Uint8Array.of(5, 192) : Uint8Array.of(255, 0)],
    [55, Uint8Array.from(wanted)],
    [61, Buffer.from(`01${mac.replaceAll(':', '')}`, 'hex')],
    [97, Uint8Array.of(0, ...guidBytes(uuid))],
    [94, Uint8Array.of(1, 3, 1)],
    [93, Uint8Array.of(0, firmware.architecture)],
    [60, Buffer.from(vendor)],
  ];
}

/** SMBIOS stores the first three fields of a UUID little-endian (RFC 4578 section 2.3, DSP0134 7.2.1). */
function guidBytes(uuid: string): Uint8Array {
  const [low = '', mid = '', high = '', ...rest] = uuid.split('-');
  const swapped = [low, mid, high].map((field) => Buffer.from(field, 'hex').reverse());
  return Buffer.concat([...swapped, Buffer.from(rest.join(''), 'hex')]);
}
