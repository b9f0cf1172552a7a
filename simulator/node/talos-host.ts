import type { Clock } from '../../core/ports.ts';
import type { ClusterFabric } from '../cluster-fabric.ts';
import type { NodeConfig } from '../config/node-config.ts';
import type { SimDisk } from '../disk/sim-disk.ts';
import type { PullScenario } from '../images/pull-scenario.ts';
import type { MachineScenario } from '../scenario.ts';
import type { SeededRandom } from '../seeded-random.ts';
import type { MachineCounters } from '../statistics.ts';
import type { MachineTime } from '../time/machine-time.ts';

/** The machine that a simulated Talos runs on. */
export interface TalosHost {
  readonly machine: MachineScenario;
  readonly disks: SimDisk[];
  readonly prefixLength: number;
  /** The machine's own clock, which may be skewed. */
  readonly clock: Clock;
  readonly time: MachineTime;
  readonly random: SeededRandom;
  readonly fabric: ClusterFabric;
  readonly counters: MachineCounters;
  /** See `RackScenario`. */
  readonly fluxInstallsCni: boolean;
  readonly pulls?: PullScenario | undefined;
  /** Retries DHCP until it has an address; `undefined` if the signal aborts first. */
  lease(signal: AbortSignal): Promise<string | undefined>;
  /** Writes a line to the serial console. */
  readonly console: (line: string) => void;
  /** Whether a limited fault triggers now. Consumes one occurrence. */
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

/** The stages of the Talos MachineStatus. */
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
  /** `undefined`: the service has no health check. */
  readonly healthy: boolean | undefined;
  readonly message: string;
  readonly since: Date;
}

/** The current state of a node, from which all its API responses are derived. */
export interface NodeFacts {
  /** A configured node requires a client certificate. */
  readonly isConfigured: boolean;
  readonly stage: Stage;
  readonly config: NodeConfig | undefined;
  /** Addresses of the node's single link. */
  readonly cidrs: readonly string[];
  readonly unmet: readonly { readonly name: string; readonly reason: string }[];
  readonly etcdMemberId: bigint | undefined;
  /** The VIP, while this node holds it. */
  readonly heldVip?: string | undefined;
  /** Readiness of each control plane static pod, by name. Empty until etcd is healthy, when Talos creates them. */
  readonly staticPods: Readonly<Record<string, boolean>>;
}

export interface NodeView extends NodeFacts {
  readonly host: TalosHost;
  /** The running Talos version: the UKI's after a network boot, otherwise the installed one. */
  readonly version: string;
  readonly hostname: string;
  readonly services: ReadonlyMap<string, ServiceState>;
  readonly bootedEntry: string | undefined;
  /** The config that was persisted to disk during this boot. */
  readonly kept: string | undefined;
  readonly meta: ReadonlyMap<number, Uint8Array> | undefined;
}

/** How Talos was started: by firmware from the network or the disk, or by kexec. */
export type BootFrom = 'network' | 'disk' | 'kexec';

/** How a boot ended: kexec into the installed system, a reset through firmware, or power off. */
export type BootEnd = 'kexec' | 'reset' | 'off';
