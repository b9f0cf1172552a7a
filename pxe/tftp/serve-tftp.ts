import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Clock, Endpoint, Files, Network, ReadableFile, UdpSocket } from '../../core/ports.ts';
import { millis } from '../../core/values/millis.ts';
import { DeadlineTimer } from './deadline-timer.ts';
import { decodeTftp } from './decode-tftp.ts';
import { encodeTftp } from './encode-tftp.ts';
import { parseFileName } from './parse-file-name.ts';
import { type ReadRequest, type TftpPacket, tftpError } from './tftp-packet.ts';
import { createSendBuffer, TftpTransfer, type TransferResult } from './tftp-transfer.ts';

/** Limits on concurrent transfers. Excess requests are ignored, and the client retries. */
export interface TransferLimits {
  readonly total: number;
  readonly perAddress: number;
}

const defaultLimits: TransferLimits = { total: 2048, perAddress: 8 };

export interface TftpService {
  readonly local: Endpoint;
  /** Aborts all transfers and resolves once their ports are free. */
  close(): Promise<void>;
}

export interface TftpServiceOptions {
  readonly network: Network;
  readonly files: Pick<Files, 'open'>;
  readonly clock: Clock;
  readonly emit: Emit;
  /** `interface` is as in `UdpOptions.interface`. `address` is the source address of transfers. */
  readonly at: Endpoint & { readonly interface?: string };
  /** Returns the path to serve for this name, or `undefined` if it may not be served now. */
  readonly pathOf: (name: string) => string | undefined;
  /** Called for each packet to the service port. */
  readonly admits?: (from: Endpoint) => boolean;
  readonly caps?: TransferLimits;
  /** The largest block that fits the link. Defaults to 1468 bytes. */
  readonly largestBlockBytes?: number | undefined;
  /** Send all transfers from the service port, for clients behind NAT or a Kubernetes Service. */
  readonly singlePort?: boolean;
}

/** State shared by all transfers of a server. */
interface Shared extends TftpServiceOptions {
  readonly watch: DeadlineTimer;
  readonly outbox: Uint8Array;
}

interface Session {
  readonly client: Endpoint;
  readonly request: ReadRequest;
  readonly stop: AbortController;
  /** Absent until the file is open. */
  running?: TftpTransfer;
  /** Resolves when its port and file are closed. */
  over: Promise<void>;
}

/** The socket that a session sends from. */
interface SessionSocket {
  readonly socket: Pick<UdpSocket, 'send' | 'sendSegments'>;
  close(): Promise<void>;
}

/**
 * Starts a read-only TFTP server (RFC 1350). Each transfer has its own port, which is its transfer identifier. A
 * repeated read request joins the transfer in progress, so that a client that missed the first response is not served
 * twice.
 */
export async function serveTftp(options: TftpServiceOptions): Promise<TftpService> {
  const { network, emit, at, caps = defaultLimits, singlePort = false } = options;
  const shared: Shared = { ...options, watch: new DeadlineTimer(options.clock), outbox: createSendBuffer() };
  const sessions = new Map<string, Session>();
  const countOf = new Map<string, number>();

  const socket = await network.openUdp({
    ...at,
    onMessage: (bytes, from) => {
      const session = singlePort ? sessions.get(keyOf(from)) : undefined;
      const packet = decodeTftp(bytes);
      if (session !== undefined && (packet.kind === 'ack' || packet.kind === 'error')) {
        session.running?.onPacket(packet);
        return;
      }
      if (options.admits?.(from) === false) return;
      if (packet.kind === 'malformed') emit({ type: 'packet.dropped', from: from.address, reason: packet.reason });
      else onRequest(packet, from);
    },
  });

  const onRequest = (packet: TftpPacket, from: Endpoint): void => {
    const refuse = (code: number, message: string) => socket.send(encodeTftp({ kind: 'error', code, message }), from);
    switch (packet.kind) {
      case 'read': {
        if (packet.mode !== 'octet') {
          refuse(tftpError.undefined, `mode ${packet.mode} is not supported; use octet (binary)`);
          return;
        }
        const name = parseFileName(packet.file);
        if (name === undefined) {
          refuse(tftpError.accessViolation, 'no such place');
          return;
        }
        const path = options.pathOf(name);
        if (path === undefined) {
          refuse(tftpError.fileNotFound, 'no such file');
          return;
        }
        admit(from, packet, name, path);
        return;
      }
      case 'write':
        refuse(tftpError.accessViolation, 'this server is read-only');
        return;
      case 'error':
        return;
      default:
        refuse(tftpError.unknownTransfer, singlePort ? 'no such transfer' : 'transfers have a port of their own');
    }
  };

  const admit = (client: Endpoint, request: ReadRequest, name: string, path: string): void => {
    const key = keyOf(client);
    const known = sessions.get(key);
    if (known !== undefined) {
      if (isSameRequest(known.request, request)) {
        known.running?.onRepeatedRequest();
        return;
      }
      known.stop.abort();
    }
    const ofAddress = countOf.get(client.address) ?? 0;
    if (sessions.size >= caps.total || ofAddress >= caps.perAddress) return;
    const session: Session = { client, request, stop: new AbortController(), over: Promise.resolve() };
    sessions.set(key, session);
    countOf.set(client.address, ofAddress + 1);
    session.over = transfer(shared, session, path, singlePort ? sharedSessionSocket(socket) : undefined)
      .then((end) => {
        if (end !== undefined && end.outcome !== 'probe') emit(servedEvent(client, name, end));
      })
      .finally(() => {
        const left = (countOf.get(client.address) ?? 1) - 1;
        if (left === 0) countOf.delete(client.address);
        else countOf.set(client.address, left);
        if (sessions.get(key) === session) sessions.delete(key);
      });
  };

  return {
    local: socket.local,
    close: async () => {
      const open = [...sessions.values()];
      for (const session of open) session.stop.abort();
      await Promise.all(open.map((session) => session.over));
      await socket.close();
    },
  };
}

/** Sends one file. Returns `undefined` if the transfer could not start. */
async function transfer(
  options: Shared,
  session: Session,
  path: string,
  given: SessionSocket | undefined,
): Promise<TransferResult | undefined> {
  const { client, request } = session;
  let file: ReadableFile | undefined;
  let outlet = given;
  try {
    outlet ??= await openSessionSocket(options, session);
    const { socket } = outlet;
    const send = (bytes: Uint8Array) => socket.send(bytes, client);
    file = await options.files.open(path);
    if (file === undefined) {
      send(encodeTftp({ kind: 'error', code: tftpError.fileNotFound, message: 'no such file' }));
      return undefined;
    }
    const sendSegments = (bytes: Uint8Array, segmentBytes: number) => socket.sendSegments(bytes, segmentBytes, client);
    const name = parseFileName(request.file) ?? request.file;
    const about = { address: client.address, file: name, protocol: 'tftp', bytes: file.sizeBytes } as const;
    const onStarted = () => options.emit({ type: 'file.started', ...about });
    session.running = new TftpTransfer({ ...options, request, file, send, sendSegments, onStarted });
    const end = await session.running.run(session.stop.signal);
    if (end.outcome === 'probe') options.emit({ type: 'file.probed', ...about });
    return end;
  } catch (thrown) {
    const reason = `cannot send ${request.file}: ${faultFrom(thrown).message}`;
    options.emit({ type: 'packet.dropped', from: client.address, reason });
    return undefined;
  } finally {
    await outlet?.close();
    // Not awaited: closing can wait for an unneeded read from a slow disk, and the client may retry meanwhile.
    file?.close().catch(() => undefined);
  }
}

/** Opens a session's own port. Packets from other endpoints get an "unknown transfer" error. */
async function openSessionSocket({ network, at }: Shared, session: Session): Promise<SessionSocket> {
  const { client } = session;
  const socket: UdpSocket = await network.openUdp({
    address: at.address,
    port: 0,
    onMessage: (bytes, from) => {
      if (from.address !== client.address || from.port !== client.port) {
        const message = 'this port belongs to another transfer';
        socket.send(encodeTftp({ kind: 'error', code: tftpError.unknownTransfer, message }), from);
        return;
      }
      const packet = decodeTftp(bytes);
      if (packet.kind !== 'malformed') session.running?.onPacket(packet);
    },
  });
  return { socket, close: () => socket.close() };
}

/** Wraps the service socket, which stays open when the session ends. */
const sharedSessionSocket = (socket: UdpSocket): SessionSocket => ({ socket, close: async () => undefined });

function servedEvent(client: Endpoint, name: string, end: TransferResult): Parameters<Emit>[0] {
  const { terms, duration } = end;
  return {
    type: 'file.served',
    address: client.address,
    file: name,
    protocol: 'tftp',
    bytes: end.sentBytes,
    complete: end.outcome === 'complete',
    durationMillis: millis(Math.round(duration)),
    tftp: {
      blockSize: terms.blockSize,
      windowSize: terms.windowSize,
      resentBlocks: end.resentBlocks,
      options: Object.fromEntries(terms.accepted),
    },
  };
}

const keyOf = ({ address, port }: Endpoint) => `${address}:${port}`;

function isSameRequest(one: ReadRequest, other: ReadRequest): boolean {
  const textOf = ({ file, options }: ReadRequest) => JSON.stringify([file, ...options]);
  return textOf(one) === textOf(other);
}
