import type { Emit } from '../../core/event.ts';
import type { Clock } from '../../core/ports.ts';
import { parseIpv4, renderIpv4, subnetContains } from '../../core/values/ipv4.ts';
import { type MacAddress, macOfBytes } from '../../core/values/mac-address.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { dhcpMessage, relayOption } from '../dhcp/dhcp-option.ts';
import { type DhcpPacket, macOf, messageTypeOf, noAddress } from '../dhcp/dhcp-packet.ts';
import { ipv4OfBytes } from '../dhcp/ipv4-bytes.ts';
import { encodedOption, optionValue } from '../dhcp/option-table.ts';
import { relayOptionOf } from '../dhcp/relay-option-of.ts';
import { type BootFields, frameReply } from '../serving/frame-reply.ts';
import type { Lease } from './lease.ts';
import { type LeaseNetwork, networkOfRequest } from './lease-network.ts';
import { leaseOptions } from './lease-options.ts';
import type { LeaseStore } from './lease-store.ts';
import { LeaseTable } from './lease-table.ts';
import type { ProbeConflict } from './probe-lease-conflict.ts';

/** How long an offered address is held for the client. */
const offerTime: Millis = seconds(60);
/** How long a declined or conflicting address is kept out of the pool. */
const conflictTime: Millis = minutes(10);
/** Maximum number of addresses probed for one DISCOVER. */
const probesPerDiscover = 5;

export interface DhcpServerOptions {
  readonly serverAddress: string;
  readonly networks: readonly LeaseNetwork[];
  readonly store: LeaseStore;
  readonly probe: ProbeConflict;
  readonly clock: Pick<Clock, 'now'>;
  readonly emit: Emit;
  /** Machines that addresses are kept free for. Without it, the pool is first come, first served. */
  readonly awaited?: ExpectedClients;
}

export interface ExpectedClients {
  readonly count: number;
  includes(client: MacAddress): boolean;
}

/** The context shared by all handlers of one request. */
interface RequestContext {
  readonly request: DhcpPacket;
  readonly client: MacAddress;
  readonly network: LeaseNetwork;
  readonly boot: BootFields | undefined;
}

/**
 * A DHCP server for an isolated network (RFC 2131 section 4.3). Assigns addresses, along with a boot file if there is
 * one. An address is probed before it is offered to a new client, and a lease is on disk before its ACK.
 */
export class DhcpServer {
  readonly #options: DhcpServerOptions;
  readonly #leases: LeaseTable;
  /** Address searches in progress, by client. A repeated DISCOVER joins the first one's search. */
  readonly #searches = new Map<string, Promise<number | undefined>>();
  /** Expected clients that have sent a request. */
  readonly #arrived = new Set<string>();

  constructor(options: DhcpServerOptions) {
    this.#options = options;
    this.#leases = new LeaseTable(options.store.leases);
  }

  /** Returns the reply, or `undefined` if none is sent. Rejects if a lease could not be written to disk. */
  async answer(request: DhcpPacket, boot?: BootFields): Promise<DhcpPacket | undefined> {
    const client = macOf(request);
    const network = networkOfRequest(request, this.#options.networks, this.#options.serverAddress);
    if (client === undefined) {
      this.#drop(request, 'the client has no Ethernet address');
      return undefined;
    }
    if (network === undefined) {
      this.#drop(request, 'no pool is configured for the subnet of the client');
      return undefined;
    }
    const context = { request, client, network, boot };
    switch (messageTypeOf(request)) {
      case dhcpMessage.discover:
        return this.#discover(context);
      case dhcpMessage.request:
        return this.#request(context);
      case dhcpMessage.release:
        return this.#release(context);
      case dhcpMessage.decline:
        return this.#decline(context);
      case dhcpMessage.inform:
        return this.#inform(context);
      default:
        return undefined;
    }
  }

  async #discover(context: RequestContext): Promise<DhcpPacket | undefined> {
    const { client, request, network } = context;
    const key = `${client} ${network.options.subnet}`;
    let search = this.#searches.get(key);
    if (search === undefined) {
      search = this.#findAddress(context).finally(() => this.#searches.delete(key));
      this.#searches.set(key, search);
    }
    const address = await search;
    if (address === undefined) {
      this.#drop(request, `no free address in ${network.options.subnet}`);
      return undefined;
    }
    return this.#grant(context, dhcpMessage.offer, address);
  }

  /** Finds an address and holds it for the client. An address that the client does not already hold is probed first. */
  async #findAddress({ client, request, network }: RequestContext): Promise<number | undefined> {
    const requested = optionValue(request.options, 'requestedAddress');
    for (let tries = 0; tries < probesPerDiscover; tries += 1) {
      const now = this.#now();
      const preferred = requested === undefined ? undefined : parseIpv4(requested);
      const address = this.#leases.choose(client, preferred, network, now);
      if (address === undefined || !this.#mayTake(client, network, now)) return undefined;
      const known = this.#leases.at(address);
      const isHeld = known?.client === client && known.until > now && known.state !== 'released';
      if (isHeld && known.state === 'bound') return address;
      this.#leases.put({ client, address, state: 'offered', until: now + offerTime });
      // ARP cannot probe hosts behind a router.
      if (isHeld || !this.#isOwnSegment(network) || !(await this.#options.probe(renderIpv4(address), client)))
        return address;
      if (known?.state === 'released') await this.#restore(known, network);
      else await this.#markConflict(client, address);
    }
    return undefined;
  }

  /**
   * Whether a client may take an address. Forged clients could exhaust the pool, so the last addresses, at most half of
   * it, are kept for expected machines.
   */
  #mayTake(client: MacAddress, network: LeaseNetwork, now: number): boolean {
    const { awaited } = this.#options;
    if (awaited === undefined) return true;
    if (!this.#arrived.has(client) && awaited.includes(client)) this.#arrived.add(client);
    const lease = this.#leases.of(client, network);
    if (this.#arrived.has(client) || (lease !== undefined && lease.until > now && lease.state !== 'released'))
      return true;
    const half = Math.floor((network.last - network.first + 1) / 2);
    return this.#leases.hasSpare(network, Math.min(awaited.count - network.reserved.size, half), this.#arrived, now);
  }

  /** Handles a REQUEST (RFC 2131 section 4.3.2): SELECTING (option 54), INIT-REBOOT (option 50) or renewal (ciaddr). */
  async #request(context: RequestContext): Promise<DhcpPacket | undefined> {
    const { request, client, network } = context;
    const chosen = optionValue(request.options, 'serverIdentifier');
    const lease = this.#leases.of(client, network);
    if (chosen !== undefined && !this.#isThisServer(request, chosen)) {
      if (lease?.state === 'offered') this.#leases.forget(lease.address);
      return undefined;
    }
    const renewed = request.ciaddr === noAddress ? undefined : request.ciaddr;
    const address = parseIpv4(renewed ?? optionValue(request.options, 'requestedAddress') ?? '');
    if (address === undefined) return undefined;
    if (!subnetContains(network.subnet, address)) return this.#nak(context, 'address is in another subnet');

    const now = this.#now();
    const isOpen = (one: number) => this.#leases.isOpenTo(client, one, network, now);
    const reserved = network.reserved.get(client)?.address;
    const own = reserved !== undefined && isOpen(reserved) ? reserved : lease?.address;
    if (address === own && isOpen(address)) return this.#bind(context, address);
    // Ignore an unknown client, which another server may know, unless its address is leased to another client here.
    const isUnknownClient = chosen === undefined && own === undefined;
    const holder = this.#leases.at(address);
    if (isUnknownClient && (holder === undefined || holder.until <= now || holder.state === 'released'))
      return undefined;
    return this.#nak(context, 'address is not assigned to this client');
  }

  async #bind(context: RequestContext, address: number): Promise<DhcpPacket> {
    const { client, network } = context;
    const now = this.#now();
    const before = this.#leases.of(client, network);
    const isRenewal = before?.address === address && before.state === 'bound' && before.until > now;
    const lease: Lease = { client, address, state: 'bound', until: now + network.options.leaseTime };
    const left = before !== undefined && before.address !== address ? before : undefined;
    const writes = [this.#options.store.commit(lease)];
    if (left?.state === 'bound') {
      const released: Lease = { ...left, state: 'released', until: now };
      writes.push(this.#options.store.commit(released));
      this.#leases.put(released);
    }
    await Promise.all(writes);
    this.#leases.put(lease);
    this.#emitLeaseChange(client, address, isRenewal ? 'renewed' : 'given');
    return this.#grant(context, dhcpMessage.ack, address);
  }

  async #release({ client, request }: RequestContext): Promise<undefined> {
    const address = parseIpv4(request.ciaddr) ?? 0;
    const lease = this.#leases.at(address);
    if (lease?.client !== client || lease.state !== 'bound') return;
    const released: Lease = { ...lease, state: 'released', until: this.#now() };
    await this.#options.store.commit(released);
    this.#leases.put(released);
    this.#emitLeaseChange(client, address, 'released');
  }

  /** Restores a released lease whose address is still in use. The RELEASE may have been forged. */
  async #restore({ client, address }: Lease, network: LeaseNetwork): Promise<void> {
    const lease: Lease = { client, address, state: 'bound', until: this.#now() + network.options.leaseTime };
    this.#leases.put(lease);
    this.#emitLeaseChange(client, address, 'renewed');
    await this.#options.store.commit(lease);
  }

  async #decline({ client, request, network }: RequestContext): Promise<undefined> {
    const address = parseIpv4(optionValue(request.options, 'requestedAddress') ?? '') ?? 0;
    const chosen = optionValue(request.options, 'serverIdentifier');
    if (chosen !== undefined && !this.#isThisServer(request, chosen)) return;
    // Only the holder may decline an address. The message can be forged, so a probe must confirm the conflict.
    if (this.#leases.at(address)?.client !== client) return;
    if (this.#isOwnSegment(network) && !(await this.#options.probe(renderIpv4(address), client))) {
      this.#drop(request, `${renderIpv4(address)} was declined, but no other host uses it`);
      return;
    }
    await this.#markConflict(client, address);
  }

  /** Answers a client that already has an address with the options only, without a lease. */
  #inform({ request, client, network, boot }: RequestContext): DhcpPacket | undefined {
    if (request.ciaddr === noAddress) return undefined;
    return frameReply(request, {
      message: dhcpMessage.ack,
      serverIdentifier: this.#identifierFor(request),
      ciaddr: request.ciaddr,
      options: leaseOptions(network, client, undefined),
      boot,
    });
  }

  async #markConflict(client: string, address: number): Promise<void> {
    const lease: Lease = { client, address, state: 'conflict', until: this.#now() + conflictTime };
    this.#leases.put(lease);
    this.#emitLeaseChange(client, address, 'conflict');
    await this.#options.store.commit(lease);
  }

  #grant({ request, client, network, boot }: RequestContext, message: number, address: number): DhcpPacket {
    return frameReply(request, {
      message,
      serverIdentifier: this.#identifierFor(request),
      yiaddr: renderIpv4(address),
      ciaddr: message === dhcpMessage.ack ? request.ciaddr : noAddress,
      options: leaseOptions(network, client, Math.floor(network.options.leaseTime / 1000)),
      boot,
    });
  }

  #nak({ request }: RequestContext, why: string): DhcpPacket {
    return frameReply(request, {
      message: dhcpMessage.nak,
      serverIdentifier: this.#identifierFor(request),
      options: [encodedOption('message', why)],
    });
  }

  /** The server identifier, which a relay may override so that renewals pass through it (RFC 5107). */
  #identifierFor(request: DhcpPacket): string {
    const override = relayOptionOf(request, relayOption.serverIdentifierOverride);
    return override?.length === 4 ? ipv4OfBytes(override) : this.#options.serverAddress;
  }

  #isThisServer(request: DhcpPacket, identifier: string): boolean {
    return identifier === this.#options.serverAddress || identifier === this.#identifierFor(request);
  }

  #drop({ chaddr }: DhcpPacket, reason: string): void {
    this.#options.emit({ type: 'packet.dropped', from: macOfBytes(chaddr), reason });
  }

  #emitLeaseChange(mac: string, address: number, state: 'given' | 'renewed' | 'released' | 'conflict'): void {
    this.#options.emit({ type: 'lease.changed', mac, address: renderIpv4(address), state });
  }

  #isOwnSegment({ subnet }: LeaseNetwork): boolean {
    return subnetContains(subnet, parseIpv4(this.#options.serverAddress) ?? 0);
  }

  #now(): number {
    return this.#options.clock.now().getTime();
  }
}
