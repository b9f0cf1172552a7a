import type { Clock } from '../../core/ports.ts';
import type { ClusterFabric } from '../cluster-fabric.ts';
import type { NodeConfig } from '../config/node-config.ts';
import type { SimDisk } from '../disk/sim-disk.ts';
import type { MachineScenario } from '../scenario.ts';
import type { SeededRandom } from '../seeded-random.ts';
import type { MachineCounters } from '../statistics.ts';
import type { MachineTime } from '../time/machine-time.ts';

/** The machine as the Talos that runs on it sees it. */
export interface TalosHost {
  readonly machine: MachineScenario;
  readonly disks: readonly SimDisk[];
  readonly prefixLength: number;
  /** The machine's own: what it says may be wrong. */
  readonly clock: Clock;
  readonly time: MachineTime;
  readonly random: SeededRandom;
  readonly fabric: ClusterFabric;
  readonly counters: MachineCounters;
  /** See scenario.ts. */
  readonly fluxBringsPodNetwork: boolean;
  /** Asks for an address by DHCP until it has one; `undefined` when the signal ended that. */
  lease(signal: AbortSignal): Promise<string | undefined>;
  /** Takes a line that is written on its serial console. */
  readonly console: (line: string) => void;
  /** Whether a fault that happens a limited number of times happens now. */
  strikes(fault: LimitedFault): boolean;
}

/** Faults that happen a limited number of times. */
export const limitedFaults = [
  'install-fails',
  'installer-fails',
  'back-in-maintenance',
  'upgrade-fails',
  'upgrade-unheard',
  'upgrade-panics',
  'upgrade-hangs',
  'shutdown-hangs',
  'reboot-loop',
] as const;
export type LimitedFault = (typeof limitedFaults)[number];

/** In Talos' words of MachineStatus. */
export type Stage =
  | 'booting'
  | 'installing'
  | 'maintenance'
  | 'running'
  | 'rebooting'
  | 'shutting down'
  | 'resetting'
  | 'upgrading';

export interface ServiceState {
  readonly id: string;
  readonly state: string;
  /** `undefined`: it has no health check. */
  readonly healthy: boolean | undefined;
  readonly message: string;
  readonly since: Date;
}

/** What a node is at the moment; everything that it shows over its API comes from here. */
export interface NodeFacts {
  /** What the API demands of its callers: nothing, or a client certificate. */
  readonly isConfigured: boolean;
  readonly stage: Stage;
  readonly config: NodeConfig | undefined;
  /** Of its one link. */
  readonly cidrs: readonly string[];
  readonly unmet: readonly { readonly name: string; readonly reason: string }[];
  readonly etcdMemberId: bigint | undefined;
  /** The shared address, while it is on its link. */
  readonly heldVip?: string | undefined;
  /** Whether each static pod of the control plane is ready, by name. Talos makes them once etcd is healthy: none before that. */
  readonly staticPods: Readonly<Record<string, boolean>>;
}

export interface NodeView extends NodeFacts {
  readonly host: TalosHost;
  /** Of the running system: the UKI's while it is booted from the network, the installer's after that. */
  readonly version: string;
  readonly hostname: string;
  readonly services: ReadonlyMap<string, ServiceState>;
  readonly bootedEntry: string | undefined;
  /** The config that was written to the disk in this boot. */
  readonly kept: string | undefined;
  readonly meta: ReadonlyMap<number, Uint8Array> | undefined;
}

/** What started Talos: firmware with a file from the network or from the disk, or the Talos before it. */
export type BootFrom = 'network' | 'disk' | 'kexec';

/** How a boot of Talos ended: by kexec into what is on the disk, by a reset through firmware, or without power. */
export type BootEnd = 'kexec' | 'reset' | 'off';
