import type { FluxProgress } from '../../cluster/index.ts';
import type { FaultView } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { CertificateFinding } from '../../rack/access/check-certificates.ts';
import type { RemovedMachine } from '../../rack/memory/removed-machines.ts';
import type { EtcdMember, MachineStage } from '../../talos/index.ts';
import type { StorageLine } from '../storage/storage-report.ts';

/** All that `rackwright status` knows of a cluster: what was answered before the deadline, and what is remembered. */
export interface ClusterFacts {
  /** What the rack file wants. */
  readonly talosVersion: string;
  readonly machines: readonly MachineFacts[];
  readonly kubernetes: KubernetesFacts | Silence;
  /** Absent where there is no LINSTOR. */
  readonly storage?: readonly StorageLine[] | Silence;
  readonly certificates: readonly Pick<CertificateFinding, 'name' | 'daysLeft' | 'verdict'>[];
  /** What cannot be read of certificates and keys, or would make machines refuse them. */
  readonly keyProblems: readonly Pick<FaultView, 'title'>[];
  /** The authority whose rotation is not finished, as it is typed. */
  readonly rotating?: string | undefined;
  readonly memory: MemoryFacts | Silence;
  /** Absent when nobody looked. */
  readonly backups?: BackupFacts;
  /** The process that works on this rack now. */
  readonly workingPid?: number;
}

export interface BackupFacts {
  /** Since the newest one was taken; absent when there is none. */
  readonly ageHours?: number;
  /** How often the rack file wants one; absent when it does not speak of backups. */
  readonly everyHours?: number;
  /** Why the last drill, and the last copy into the bucket, have failed. */
  readonly failures?: { readonly drill?: string | undefined; readonly copy?: string | undefined };
  /** The last one that was proven to restore: by an etcd, or else only read whole. */
  readonly drill?: { readonly date: string; readonly ageDays: number; readonly by?: string | undefined };
}

/** Nobody answered, or not in time: why, in words. */
export interface Silence {
  readonly silence: string;
  /** It is a whole sentence, of more than silence: such as that a machine is of another cluster. */
  readonly isExplained?: true;
  /** Somebody is there, and one side does not believe the certificate of the other. */
  readonly isOfKeys?: true;
}

export interface MachineFacts extends Pick<MachineSpec, 'name' | 'role' | 'address'> {
  /** In the stage `maintenance` it waits for a config, and has no version to compare. */
  readonly talos: MachineStage | Silence;
  /** Of whoever answers there with our keys; asked only where a removed machine may. */
  readonly macs?: readonly string[];
  /** What the member of etcd on this control plane says; workers have none. */
  readonly etcd?: EtcdVoice | Silence;
}

/** One member's own view. */
export interface EtcdVoice {
  readonly id: bigint;
  readonly hasLeader: boolean;
  /** In the words of etcd, alarms too. */
  readonly errors: readonly string[];
  /** Who is a member, as a member with a leader knows it; without one nobody tells. */
  readonly members?: readonly Pick<EtcdMember, 'id' | 'hostname' | 'isLearner'>[];
}

export interface KubernetesFacts {
  readonly nodes: readonly NodeFacts[];
  readonly flux: FluxProgress;
}

export interface NodeFacts {
  readonly name: string;
  /** Why no pods can run on it, in words; absent when it is Ready. */
  readonly problem?: string;
  readonly isCordoned: boolean;
  /** Of the board whose kubelet has reported last under this name. */
  readonly uuid?: string | undefined;
  /** Somebody has said that its machine is off: its pods and volumes have moved. */
  readonly isOutOfService?: boolean;
}

export interface MemoryFacts {
  /** The first install has not come to etcd yet: there is no cluster that could be well. */
  readonly isInstalling: boolean;
  /** Machines that were installed from here. */
  readonly installed: ReadonlySet<string>;
  /** By name, with the reason. */
  readonly frozen: ReadonlyMap<string, string>;
  readonly removed: readonly Pick<RemovedMachine, 'name' | 'macs' | 'at' | 'isReplaced'>[];
  /** A restore of etcd has not released Flux and LINSTOR yet. */
  readonly isRestoring?: boolean;
  /** Why runs begin nothing new. */
  readonly paused?: string;
  /** By name, with the reason. */
  readonly locked: ReadonlyMap<string, string>;
  /** Steps that were begun, and nobody has seen how they ended. */
  readonly unfinished: readonly UnfinishedStep[];
}

export interface UnfinishedStep {
  readonly id: string;
  /** The command line that began it, without what it was allowed; absent in a journal that was compacted since. */
  readonly command?: string;
}

export const isSilent = (one: object): one is Silence => 'silence' in one;
/** What was told; `undefined` for silence. */
export const told = <Facts extends object>(one: Facts | Silence | undefined): Facts | undefined =>
  one === undefined || isSilent(one) ? undefined : one;
/** Nobody answers: what is wrong is not with one machine, nor with etcd. */
export const isRackSilent = (machines: ClusterFacts['machines']): boolean =>
  machines.length > 1 && machines.every(({ talos }) => isSilent(talos) && talos.isExplained !== true);
