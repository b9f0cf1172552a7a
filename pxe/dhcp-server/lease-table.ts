import { subnetContains } from '../../core/values/ipv4.ts';
import type { Lease } from './lease.ts';
import type { LeaseNetwork } from './lease-network.ts';

/** The in-memory table of current, past and offered leases. */
export class LeaseTable {
  readonly #byAddress = new Map<number, Lease>();
  readonly #byClient = new Map<string, Set<number>>();

  constructor(leases: Iterable<Lease> = []) {
    for (const lease of leases) this.put(lease);
  }

  /** Stores a lease, replacing any other for its address. */
  put(lease: Lease): void {
    this.forget(lease.address);
    if (lease.state !== 'conflict') {
      const addresses = this.#byClient.get(lease.client);
      if (addresses === undefined) this.#byClient.set(lease.client, new Set([lease.address]));
      else addresses.add(lease.address);
    }
    this.#byAddress.set(lease.address, lease);
  }

  forget(address: number): void {
    const lease = this.#byAddress.get(address);
    if (lease === undefined) return;
    this.#byAddress.delete(address);
    const addresses = this.#byClient.get(lease.client);
    addresses?.delete(address);
    if (addresses?.size === 0) this.#byClient.delete(lease.client);
  }

  at(address: number): Lease | undefined {
    return this.#byAddress.get(address);
  }

  /**
   * The client's newest lease in a subnet, in any state and even if expired. Conflicts belong to no client and are
   * excluded.
   */
  of(client: string, { subnet }: LeaseNetwork): Lease | undefined {
    let newest: Lease | undefined;
    for (const address of this.#byClient.get(client) ?? []) {
      const lease = subnetContains(subnet, address) ? this.#byAddress.get(address) : undefined;
      if (lease !== undefined && (newest === undefined || lease.until > newest.until)) newest = lease;
    }
    return newest;
  }

  /**
   * Whether the client may have this address now: it is in the pool or reserved for it, and no other client holds it.
   */
  isOpenTo(client: string, address: number, network: LeaseNetwork, now: number): boolean {
    const reservation = network.reserved.get(client);
    const isOwn = reservation?.address === address;
    if (!isOwn && (address < network.first || address > network.last || network.withheld.has(address))) return false;
    return isFree(this.#byAddress.get(address), client, now);
  }

  /** Whether more than `kept` pool addresses are free. Addresses held by clients in `keptFor` count as free. */
  hasSpare(network: LeaseNetwork, kept: number, keptFor: ReadonlySet<string>, now: number): boolean {
    let spare = -kept;
    for (let address = network.first; address <= network.last && spare <= 0; address += 1) {
      const lease = this.#byAddress.get(address);
      const isOpen = lease === undefined || lease.until <= now || lease.state === 'released';
      if (!network.withheld.has(address) && (isOpen || keptFor.has(lease.client))) spare += 1;
    }
    return spare > 0;
  }

  /**
   * Chooses an address in the order of RFC 2131 section 4.3.1: the client's reservation, its current or previous
   * address, the requested one, a never-used one, and finally the one that expired longest ago. The search for an
   * unused address starts at a hash of the client, so it gets the same address even if the lease file is lost.
   */
  choose(client: string, requested: number | undefined, network: LeaseNetwork, now: number): number | undefined {
    const candidates = [network.reserved.get(client)?.address, this.of(client, network)?.address, requested];
    const preferred = candidates.find(
      (address) => address !== undefined && this.isOpenTo(client, address, network, now),
    );
    if (preferred !== undefined) return preferred;
    const size = network.last - network.first + 1;
    if (size <= 0) return undefined;
    const start = hashOf(client) % size;
    let oldest: Lease | undefined;
    for (let step = 0; step < size; step += 1) {
      const address = network.first + ((start + step) % size);
      if (network.withheld.has(address)) continue;
      const lease = this.#byAddress.get(address);
      if (lease === undefined) return address;
      if (isFree(lease, client, now) && (oldest === undefined || lease.until < oldest.until)) oldest = lease;
    }
    return oldest?.address;
  }
}

function isFree(lease: Lease | undefined, client: string, now: number): boolean {
  if (lease === undefined || lease.until <= now) return true;
  if (lease.state === 'conflict') return false;
  return lease.client === client || lease.state === 'released';
}

/** FNV-1a, 32 bits. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}
