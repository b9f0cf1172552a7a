import type { Architecture } from '../decision/client-architecture.ts';

/** Facts about the host that will run the boot server. Facts that could not be read are absent. */
export interface HostFacts {
  readonly interface?: {
    readonly name: string;
    readonly addresses: readonly string[];
    /** It is down or has no carrier. */
    readonly isDown?: boolean;
    readonly isWireless?: boolean;
    readonly carriesDefaultRoute?: boolean;
  };
  readonly ports: readonly HostPort[];
  readonly firewall?: Firewall;
  readonly ukis: readonly {
    readonly architecture: 'amd64' | 'arm64';
    readonly path: string;
    readonly sizeBytes?: number;
  }[];
  /** With boot.assets: the number of assets that the rack needs, and those that are not cached as pinned. */
  readonly cache?: { readonly wanted: number; readonly missing: readonly string[] };
  /** With boot.assets: the Image Factory, probed only if an asset is missing. `why` is set if the probe failed. */
  readonly factory?: { readonly origin: string; readonly isNeeded: boolean; readonly why?: string };
  /** The iPXE binaries that were found, with their names in the boot-file table. */
  readonly loaders?: {
    readonly found: readonly { readonly name: string; readonly path: string; readonly version?: string }[];
    /** The architectures of the rack's machines; both if there is no rack file. */
    readonly architectures: readonly Architecture[];
    /** Whether the rack file makes any machine boot through iPXE, which UEFI does not otherwise need. */
    readonly isWanted: boolean;
  };
  /** Free space on the state directory's filesystem. */
  readonly freeBytes?: number;
  readonly now: Date;
  readonly isClockSynchronized?: boolean;
}

export interface HostPort {
  readonly protocol: 'UDP' | 'TCP';
  readonly port: number;
  /** The service that needs the port. */
  readonly service: 'dhcp' | 'proxydhcp' | 'tftp' | 'http';
  /** The process that holds the port. */
  readonly holder?: { readonly program: string; readonly pid: number };
}

export interface Firewall {
  /** Input chains that drop packets by default. */
  readonly dropping: readonly string[];
  /** Destination ports that any rule mentions. */
  readonly namedPorts: readonly number[];
}
