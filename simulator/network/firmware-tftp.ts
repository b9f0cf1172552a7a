import type { Clock, Endpoint } from '../../core/ports.ts';
import { pace } from '../time/pace.ts';
import { Inbox } from './inbox.ts';
import type { LanPort, LanSocket } from './lan-relay.ts';

const op = { rrq: 1, data: 3, ack: 4, error: 5, oack: 6 } as const;
const blksize = 1468;
const windowsize = 4;

/**
 * Downloads a file as OVMF does (RFC 1350, 2347, 2348, 2349, 7440): a size probe that is aborted with ERROR 8, then the
 * real request without tsize. Returns the byte count, or `undefined` on failure.
 */
export async function downloadByTftp(options: {
  readonly lan: LanPort;
  readonly localAddress: string;
  readonly clock: Clock;
  readonly server: string;
  readonly file: string;
  readonly signal: AbortSignal;
}): Promise<number | undefined> {
  const size = await transfer(options, { tsize: '0', blksize: String(blksize), windowsize: String(windowsize) });
  if (size?.announced === undefined) return undefined;
  const file = await transfer(options, { blksize: String(blksize), windowsize: String(windowsize) });
  return file?.received === size.announced ? file.received : undefined;
}

interface Outcome {
  readonly announced?: number;
  readonly received: number;
}

/** Runs one read request until the last block, or until the OACK for a size probe. */
async function transfer(
  { lan, localAddress, clock, server, file, signal }: Parameters<typeof downloadByTftp>[0],
  requestedOptions: Readonly<Record<string, string>>,
): Promise<Outcome | undefined> {
  const inbox = new Inbox<{ bytes: Buffer; from: Endpoint }>(clock, signal);
  const socket = await lan.openSocket({ address: localAddress, port: 0 }, (bytes, from) =>
    inbox.put({ bytes: Buffer.from(bytes), from }),
  );
  try {
    const readRequest = request(file, requestedOptions);
    let peer: Endpoint | undefined;
    let granted = { blksize: 512, windowsize: 1 };
    let next = 1;
    let received = 0;
    let inWindow = 0;
    let timeouts = 0;
    let last = () => socket.send(readRequest, { address: server, port: 69 });
    last();
    while (!signal.aborted) {
      const datagram = await inbox.take(pace.tftpTimeout);
      if (datagram === undefined) {
        if (++timeouts >= pace.tftpTries) return undefined;
        inWindow = 0;
        last();
        continue;
      }
      if (datagram.from.address !== server || datagram.bytes.length < 4) continue;
      peer ??= datagram.from;
      if (datagram.from.port !== peer.port) {
        socket.send(errorPacket(5, 'unknown transfer ID'), datagram.from);
        continue;
      }
      const to = peer;
      const kind = datagram.bytes.readUInt16BE(0);
      if (kind === op.error) return undefined;
      if (kind === op.oack && next === 1) {
        const answer = parseOack(datagram.bytes);
        // EDK2 aborts if the OACK has an option that it did not request, or a larger value.
        const isSound = Object.entries(answer).every(
          ([name, value]) =>
            name in requestedOptions && (name === 'tsize' || Number(value) <= Number(requestedOptions[name])),
        );
        if (!isSound) {
          socket.send(errorPacket(8, 'option negotiation failed'), to);
          return undefined;
        }
        if ('tsize' in requestedOptions) {
          socket.send(errorPacket(8, 'user aborted the transfer'), to);
          return { received: 0, announced: Number(answer['tsize']) };
        }
        granted = { blksize: Number(answer['blksize'] ?? 512), windowsize: Number(answer['windowsize'] ?? 1) };
        timeouts = 0;
        last = () => sendAck(socket, 0, to);
        last();
      } else if (kind === op.data) {
        if ('tsize' in requestedOptions) return undefined;
        if (datagram.bytes.readUInt16BE(2) !== next % 65536) {
          // EDK2 (Mtftp4RrqHandleData) acknowledges its last in-order block, both for a duplicate and after a gap.
          inWindow = 0;
          sendAck(socket, (next - 1) % 65536, to);
          continue;
        }
        const block = next++ % 65536;
        const length = datagram.bytes.length - 4;
        received += length;
        timeouts = 0;
        last = () => sendAck(socket, block, to);
        const isLast = length < granted.blksize;
        if (++inWindow === granted.windowsize || isLast) {
          inWindow = 0;
          last();
        }
        if (isLast) return { received };
      }
    }
    return undefined;
  } finally {
    await socket.close();
  }
}

function request(file: string, requestedOptions: Readonly<Record<string, string>>): Uint8Array {
  const words = [file, 'octet', ...Object.entries(requestedOptions).flat()];
  return Buffer.concat([Buffer.from([0, op.rrq]), ...words.map((word) => Buffer.from(`${word}\0`))]);
}

function parseOack(bytes: Buffer): Record<string, string> {
  const words = bytes.subarray(2).toString('latin1').split('\0');
  const answer: Record<string, string> = {};
  for (let at = 0; at + 1 < words.length; at += 2) {
    const [name, value] = [words[at], words[at + 1]];
    if (name !== undefined && name !== '' && value !== undefined) answer[name.toLowerCase()] = value;
  }
  return answer;
}

function sendAck(socket: LanSocket, block: number, to: Endpoint): void {
  socket.send(Uint8Array.of(0, op.ack, block >> 8, block & 255), to);
}

const errorPacket = (code: number, text: string) =>
  Buffer.concat([Buffer.from([0, op.error, 0, code]), Buffer.from(`${text}\0`)]);
