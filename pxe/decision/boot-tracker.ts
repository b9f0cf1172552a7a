import type { Emit } from '../../core/event.ts';
import type { Fact } from '../../core/machines/rack.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { isDoctorProbe } from '../doctor/probe-client.ts';
import { RecentMap } from '../limits/recent-map.ts';
import type { BootFile } from './boot-file.ts';
import {
  type AvailableBootFiles,
  allowsFile,
  type BootDecision,
  type BootIntent,
  decideBoot,
  offeredBy,
} from './decide-boot.ts';
import type { BootClient } from './identify-client.ts';

/** Minimum number of machines remembered. The least recently seen are evicted first. */
const capacity = 4096;

export interface BootTrackerOptions {
  readonly offers: AvailableBootFiles;
  readonly emit: Emit;
  readonly observe: (fact: Fact) => void;
  readonly intentOf: (client: BootClient) => BootIntent;
}

/** A machine's last request, decision and address. */
interface TrackedClient {
  client: BootClient;
  decision: BootDecision;
  address: string | undefined;
}

/**
 * Tracks boot clients and the last decision reported for each. Stored decisions are never acted on: every packet and
 * file request calls `decideBoot` again, so a changed intent takes effect immediately.
 */
export class BootTracker {
  readonly #options: BootTrackerOptions;
  readonly #seen = new RecentMap<MacAddress, TrackedClient>(capacity);
  /** The clients that were not held at their last request. Files are served only for these. */
  readonly #served = new RecentMap<MacAddress, TrackedClient>(capacity);
  /** The last client to take each address. */
  readonly #holders = new RecentMap<string, MacAddress>(capacity);

  constructor(options: BootTrackerOptions) {
    this.#options = options;
  }

  /** Decides what a client boots now. Records a fact every time, and emits an event only when the decision changes. */
  decide(client: BootClient): BootDecision {
    const decision = this.#evaluate(client);
    if (isDoctorProbe(client)) return decision;
    const offered = offeredBy(decision);
    this.#options.observe({
      kind: 'boot',
      mac: client.mac,
      ...(client.uuid === undefined ? {} : { uuid: client.uuid }),
      boot: { firmware: client.firmware, ...(offered === undefined ? {} : { offered }) },
    });
    const seen = this.#seen.get(client.mac);
    const now = seen ?? { client, decision, address: undefined };
    if (seen === undefined) this.#seen.set(client.mac, now);
    if (decision.kind !== 'hold') this.#served.set(client.mac, now);
    if (seen?.client.firmware !== client.firmware || !isSameDecision(seen.decision, decision)) {
      this.#options.emit({
        type: 'boot.decided',
        mac: client.mac,
        ...(decision.machine === undefined ? {} : { machine: decision.machine }),
        firmware: client.firmware,
        decision: decision.kind === 'hold' ? `hold: ${decision.reason}` : decision.kind,
        ...(decision.kind === 'hold' ? { isHeld: true } : {}),
      });
    }
    if (seen !== undefined) {
      seen.client = client;
      seen.decision = decision;
    }
    return decision;
  }

  /**
   * Whether any known client is to boot this file now. TFTP and HTTP requests do not identify the machine (another
   * server may have assigned its address), so a file is served as long as any machine needs it.
   */
  isWanted(file: BootFile): boolean {
    for (const { client } of this.#served.values()) if (allowsFile(this.#evaluate(client), file)) return true;
    return false;
  }

  /** The last address that a boot client took. */
  addressOf(mac: MacAddress): string | undefined {
    return this.#seen.get(mac)?.address;
  }

  /** The boot client that last took this address. */
  machineAt(address: string): MacAddress | undefined {
    const seen = this.#seenAt(address);
    return seen?.address === address ? seen.client.mac : undefined;
  }

  /** The machine at this address and its maintenance config; `undefined` if there is none. */
  configAt(address: string): { readonly mac: MacAddress; readonly config: string } | undefined {
    const { client, address: its } = this.#seenAt(address) ?? {};
    if (client === undefined || its !== address) return undefined;
    const intent = this.#options.intentOf(client);
    const isScripted = decideBoot(client, intent, this.#options.offers).kind === 'ipxe-script';
    const config = isScripted && intent.kind === 'boot' ? intent.config : undefined;
    return config === undefined ? undefined : { mac: client.mac, config };
  }

  /** Records that a machine uses an address. Emits an event if it is a boot client and the address has changed. */
  addressed(mac: MacAddress, address: string): void {
    const seen = this.#seen.get(mac);
    if (seen?.address === address) return;
    // The previous holder no longer has this address.
    const other = this.#seenAt(address);
    if (other?.address === address) other.address = undefined;
    if (seen === undefined) return;
    this.#holders.set(address, mac);
    seen.address = address;
    this.#options.emit({ type: 'boot.addressed', mac, address });
  }

  #seenAt(address: string): TrackedClient | undefined {
    const mac = this.#holders.get(address);
    return mac === undefined ? undefined : this.#seen.get(mac);
  }

  #evaluate(client: BootClient): BootDecision {
    return decideBoot(client, this.#options.intentOf(client), this.#options.offers);
  }
}

/** Whether two decisions would look the same to the operator. */
function isSameDecision(one: BootDecision, other: BootDecision): boolean {
  if (one.kind !== other.kind || one.machine !== other.machine) return false;
  return one.kind !== 'hold' || other.kind !== 'hold' || one.reason === other.reason;
}
