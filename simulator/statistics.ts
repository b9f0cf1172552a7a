import type { Departure } from './cluster-fabric.ts';

/** Per-machine counters for assertions such as "no second wipe". */
export interface MachineCounters {
  powerOns: number;
  /** Network boots whose file was downloaded completely. */
  networkBoots: number;
  /** One-time network boot overrides set through the BMC. */
  networkOverrides: number;
  /** Boots of Talos, from the network or the disk. */
  talosBoots: number;
  maintenanceBoots: number;
  /** Configs that a node accepted. */
  appliedConfigs: number;
  refusedConfigs: number;
}

export interface RackStatistics {
  readonly machines: ReadonlyMap<string, MachineStatistics>;
  /** Accepted Bootstrap calls, each of which created an etcd cluster. */
  readonly bootstraps: number;
  readonly refusedBootstraps: number;
  /** Member removal requests made while etcd had no quorum, or that would have lost it. */
  readonly unsafeRemovals: number;
  /** Nodes that joined etcd under the name of an existing member. */
  readonly replacedMembers: number;
  /** Control planes that were asked to go down, in order. */
  readonly departures: readonly Departure[];
  /** Members of all etcd clusters, in the order in which they joined. */
  readonly etcdMembers: readonly {
    readonly clusterId: string;
    readonly memberId: string;
    readonly hostname: string;
    readonly isLearner: boolean;
  }[];
}

export interface MachineStatistics extends Readonly<MachineCounters> {
  /** Installs per disk, by serial number (or path if it has none). Unwritten disks are listed with 0. */
  readonly wipes: ReadonlyMap<string, number>;
  /** The Talos version of each upgrade that was written, in order. */
  readonly upgrades: readonly string[];
}

export const noCounts = (): MachineCounters => ({
  powerOns: 0,
  networkBoots: 0,
  networkOverrides: 0,
  talosBoots: 0,
  maintenanceBoots: 0,
  appliedConfigs: 0,
  refusedConfigs: 0,
});
