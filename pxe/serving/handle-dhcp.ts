import type { Emit } from '../../core/event.ts';
import type { Fact } from '../../core/machines/rack.ts';
import type { Endpoint } from '../../core/ports.ts';
import { architectureNames } from '../decision/client-architecture.ts';
import type { BootDecision } from '../decision/decide-boot.ts';
import { type BootClient, type DhcpService, identifyClient } from '../decision/identify-client.ts';
import { decodeDhcp } from '../dhcp/decode-dhcp.ts';
import { dhcpMessage, dhcpOption } from '../dhcp/dhcp-option.ts';
import { bootRequest, type DhcpPacket, messageTypeOf, noAddress } from '../dhcp/dhcp-packet.ts';
import { encodedOption, optionValue } from '../dhcp/option-table.ts';
import type { DhcpServer } from '../dhcp-server/dhcp-server.ts';
import { isDoctorProbe } from '../doctor/probe-client.ts';
import { seenAddress } from '../limits/seen-address.ts';
import { bootFields, bootReply } from './boot-reply.ts';
import { type BootFields, encodeReply } from './frame-reply.ts';
import { limitedBroadcast, replyDestination } from './reply-destination.ts';

export interface DhcpHandlerOptions {
  readonly serverAddress: string;
  readonly emit: Emit;
  readonly observe: (fact: Fact) => void;
  readonly decide: (client: BootClient) => BootDecision;
  /**
   * Whether a reply may be sent to this address; by default, to any. A request specifies where its reply goes, and that
   * can be forged.
   */
  readonly isNear?: (address: string) => boolean;
}

export interface FullDhcpHandlerOptions extends DhcpHandlerOptions {
  readonly server: DhcpServer;
  /** Lease addresses only to boot clients. For networks whose DHCP server makes firmware ignore ProxyDHCP offers. */
  readonly onlyFirmware?: boolean;
}

/** A datagram and its destination. */
export interface Reply {
  readonly bytes: Uint8Array;
  readonly to: Endpoint;
  readonly isRefusal?: boolean;
}

/** A message with more hops than this is in a relay loop (RFC 1542 section 4.1.1). */
const maxHops = 16;

/** A decoded request and what follows from it. */
interface DhcpRequest {
  readonly packet: DhcpPacket;
  readonly from: Endpoint;
  readonly service: DhcpService;
  /** The address that the client claims to use. */
  readonly address: Fact | undefined;
  /** Set only for a boot client. */
  readonly client: BootClient | undefined;
  readonly decision: BootDecision | undefined;
}

/**
 * Handles one datagram in ProxyDHCP mode: decodes it, records facts, decides and encodes the reply. Returns `undefined`
 * if no reply is sent, as for a client that only requests an address.
 */
export function handleProxyDhcp(
  datagram: Uint8Array,
  from: Endpoint,
  service: DhcpService,
  options: DhcpHandlerOptions,
): Reply | undefined {
  const request = parseRequest(datagram, from, service, options);
  if (request === undefined) return undefined;
  if (request.address !== undefined) options.observe(request.address);
  return finishReply(request, proxyReply(request, options), options);
}

/**
 * Handles one datagram as the network's DHCP server. Every client gets an address, and a boot client also gets its
 * file. A boot client that must not boot now gets no offer, as in proxy mode, but keeps any existing lease.
 */
export async function handleFullDhcp(
  datagram: Uint8Array,
  from: Endpoint,
  service: DhcpService,
  options: FullDhcpHandlerOptions,
): Promise<Reply | undefined> {
  const request = parseRequest(datagram, from, service, options);
  if (request === undefined) return undefined;
  const answer = await fullReply(request, options);
  // Do not record an address that was refused with a NAK; the request may be spoofed.
  if (request.address !== undefined && answer?.isRefusal !== true) options.observe(request.address);
  return finishReply(request, answer, options);
}

/**
 * Next to another server, handle only boot clients' DISCOVERs and messages that name this server. Anything else may
 * concern the other server's leases.
 */
function isForThisServer({ packet, client }: DhcpRequest, serverAddress: string): boolean {
  const chosen = optionValue(packet.options, 'serverIdentifier');
  // EDK2 sends DECLINE and RELEASE without identifying itself as a boot client.
  if (chosen !== undefined) return chosen === serverAddress;
  return client !== undefined && messageTypeOf(packet) === dhcpMessage.discover;
}

async function fullReply(request: DhcpRequest, options: FullDhcpHandlerOptions): Promise<Reply | undefined> {
  if (request.service === 'proxyDhcp') return proxyReply(request, options);
  const { from, service, packet, client, decision } = request;
  if (options.onlyFirmware && !isForThisServer(request, options.serverAddress)) return undefined;
  // Use a proxy reply for iPXE, which accepts the first address offered (always the other server's) and a file from any
  // server. Also use one behind a relay, where there is no pool and the other server may not be the one that sends
  // option 60.
  const isRelayed = packet.giaddr !== noAddress;
  if (options.onlyFirmware && (client?.firmware === 'ipxe' || isRelayed)) return proxyReply(request, options);
  const boot = decision === undefined ? undefined : bootFields(service, decision, options.serverAddress);
  if (client !== undefined && boot === undefined && messageTypeOf(packet) === dhcpMessage.discover) return undefined;
  const reply = await options.server.answer(packet, boot && withoutProxyWait(boot, client));
  if (reply === undefined) return undefined;
  const to = replyDestination(packet, from, service, messageTypeOf(reply));
  return { bytes: encodeReply(packet, reply), to, isRefusal: messageTypeOf(reply) === dhcpMessage.nak };
}

function parseRequest(
  datagram: Uint8Array,
  from: Endpoint,
  service: DhcpService,
  { emit, decide }: DhcpHandlerOptions,
): DhcpRequest | undefined {
  const drop = (reason: string) => emit({ type: 'packet.dropped', from: from.address, reason });
  const decoded = decodeDhcp(datagram);
  if (decoded.kind === 'malformed') {
    drop(decoded.reason);
    return undefined;
  }
  const { packet } = decoded;
  if (packet.op !== bootRequest) return undefined;
  if (packet.hops > maxHops) {
    drop('DHCP relay loop: hop limit exceeded');
    return undefined;
  }
  const identified = identifyClient(packet, service);
  if (identified.kind === 'unusable') drop(identified.reason);
  const client = identified.kind === 'client' ? identified.client : undefined;
  return { packet, from, service, address: seenAddress(packet), client, decision: client && decide(client) };
}

function proxyReply({ packet, from, service, decision }: DhcpRequest, options: DhcpHandlerOptions): Reply | undefined {
  const reply = decision && bootReply(packet, service, decision, options.serverAddress);
  if (reply === undefined) return undefined;
  return { bytes: encodeReply(packet, reply), to: replyDestination(packet, from, service) };
}

/** Returns the reply if its destination is allowed, and emits an event about the boot client's request. */
function finishReply(
  { packet, from, service, client, decision }: DhcpRequest,
  answer: Reply | undefined,
  { emit, isNear }: DhcpHandlerOptions,
): Reply | undefined {
  const to = answer?.to.address ?? limitedBroadcast;
  const isForClient = to === limitedBroadcast && packet.giaddr === noAddress;
  const reply = isForClient || isNear?.(to) !== false ? answer : undefined;
  if (reply !== answer) {
    const reason = `reply destination ${to} is not in a subnet of the rack file or in boot.relays`;
    emit({ type: 'packet.dropped', from: from.address, reason });
  }
  if (client === undefined || isDoctorProbe(client)) return reply;
  const { mac, firmware, architectures, networkCard } = client;
  emit({
    type: 'boot.asked',
    mac,
    service,
    message: messageNames[messageTypeOf(packet) ?? 0] ?? 'other',
    firmware,
    architecture: architectureNames(architectures),
    ...(networkCard === undefined ? {} : { networkCard }),
    // An offer that directs a machine to its disk does not count as a boot offer.
    isAnswered: reply !== undefined && decision?.kind !== 'local-disk',
  });
  return reply;
}

const messageNames: Readonly<Record<number, 'discover' | 'request'>> = {
  [dhcpMessage.discover]: 'discover',
  [dhcpMessage.request]: 'request',
};

/** Sets iPXE's sub-option 176 (no-pxedhcp), so that it does not wait for a separate ProxyDHCP offer. */
function withoutProxyWait(boot: BootFields, client: BootClient | undefined): BootFields {
  if (client?.firmware !== 'ipxe') return boot;
  const subOptions = optionValue(new Map(boot.options), 'ipxe') ?? [];
  const others = boot.options.filter(([code]) => code !== dhcpOption.ipxe);
  return { ...boot, options: [encodedOption('ipxe', [...subOptions, [176, Uint8Array.of(1)]]), ...others] };
}
