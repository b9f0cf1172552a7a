import type { Departure } from './cluster-fabric.ts';

/** What happened to a machine, counted where it happens, for assertions such as "no second wipe". */
export interface MachineCounters {
  powerOns: number;
  /** Network boots whose file arrived whole. */
  networkBoots: number;
  /** How often its management controller was told to boot it from the network next. */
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
  /** Bootstrap calls that a node accepted: each made an etcd cluster. */
  readonly bootstraps: number;
  readonly refusedBootstraps: number;
  /** Requests to take a member out of an etcd that has no majority, or would have none then. */
  readonly rashRemovals: number;
  /** Machines that joined etcd under the name of a member that it still had. */
  readonly usurpations: number;
  /** Control planes that were told to go down, in their order. */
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
  /** How often an installer wrote each disk, by serial number (by path for a disk without one); 0 is listed too. */
  readonly wipes: ReadonlyMap<string, number>;
  /** Talos version of each system that an upgrade wrote beside the one that ran, in their order. */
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
