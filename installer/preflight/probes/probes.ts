import type { MacAddress } from '../../../core/values/mac-address.ts';
import type { KmsAnswer } from '../../../talos/index.ts';

/** The result of probing an IP address. */
export type AddressAnswer =
  | { readonly kind: 'unused' }
  | { readonly kind: 'in-use'; readonly mac: MacAddress }
  /** The address belongs to this computer. */
  | { readonly kind: 'local' }
  /** The address cannot be probed from this computer. */
  | { readonly kind: 'not-probed'; readonly why: string };

export type ClockReading =
  /** All values are in milliseconds. `roundTrip` is the duration of the request. */
  | {
      readonly kind: 'measured';
      readonly aheadOfUs: number;
      readonly roundTrip: number;
      /** The offset from the machine's NTP server, or the reason why it is unknown. */
      readonly itsServer: { readonly name: string; readonly ahead: number } | { readonly why: string };
    }
  | { readonly kind: 'unknown'; readonly why: string };

export type NameServerAnswer =
  | { readonly kind: 'resolved'; readonly address: string }
  | { readonly kind: 'unresolved' }
  /** The server resolves a name that cannot exist. */
  | { readonly kind: 'wildcard'; readonly address: string }
  | { readonly kind: 'silent' };

export type ImageAnswer =
  | { readonly kind: 'present'; readonly digest?: string }
  | { readonly kind: 'missing'; readonly says: string }
  | { readonly kind: 'not-probed'; readonly why: string };

/** Whether IP packets of a size (in bytes, including headers) reach a machine unfragmented. */
export type PacketAnswer =
  | { readonly kind: 'delivered'; readonly sizeBytes: number }
  /** Only small packets arrive. */
  | { readonly kind: 'lost'; readonly sizeBytes: number }
  | { readonly kind: 'not-probed'; readonly why: string };

/** The state of this computer's clock. */
export interface LocalClock {
  /** As the operating system reports it. Absent if it does not. */
  readonly isSynchronized?: boolean;
  /** The offsets from the rack file's NTP servers, in milliseconds. Absent for an unreachable server. */
  readonly servers: readonly {
    readonly server: string;
    readonly aheadOfServer?: number;
    readonly roundTrip?: number;
  }[];
}

/** The probe results for one machine. Probes that did not run are absent. */
export interface MachineProbes {
  /** The current holder of the address that the machine will get. */
  readonly address?: AddressAnswer;
  readonly clock?: ClockReading;
  /** The round-trip time in milliseconds. */
  readonly roundTrip?: number;
  readonly packets?: PacketAnswer;
  readonly kms?: KmsAnswer;
  /** The BMC. `why` names the protocol that responded, or the errors. */
  readonly bmc?: { readonly kind: 'answers' | 'silent'; readonly address: string; readonly why: string };
}

/** The probe results for the whole rack. Probes that did not run are absent. */
export interface RackProbes {
  readonly vip?: AddressAnswer;
  readonly gateway?: AddressAnswer;
  /** The queried name and each DNS server's response. An IP address is not queried. */
  readonly dns?: { readonly name: string; readonly answers: ReadonlyMap<string, NameServerAnswer> };
  readonly image?: { readonly reference: string; readonly answer: ImageAnswer };
  /** The registry's answer for the `nodeAgent` image, if the rack file sets one. */
  readonly nodeAgent?: ImageAnswer;
  readonly ownClock?: LocalClock;
  /** Each machine's round-trip time in milliseconds. */
  readonly roundTrips?: ReadonlyMap<string, number>;
}

export interface Probes {
  readonly rack: RackProbes;
  readonly machines: ReadonlyMap<string, MachineProbes>;
}
