import type { FluxProgress } from '../../cluster/index.ts';
import type { FaultView } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { CertificateFinding } from '../../rack/access/check-certificates.ts';
import type { RemovedMachine } from '../../rack/memory/removed-machines.ts';
import type { EtcdMember, MachineStage } from '../../talos/index.ts';
import type { StorageLine } from '../storage/storage-report.ts';

/**
 * Everything `rackwright status` knows about a cluster: the responses that arrived before the deadline, and the
 * recorded state.
 */
export interface ClusterFacts {
  /** The version in the rack file. */
  readonly talosVersion: string;
  readonly machines: readonly MachineFacts[];
  readonly kubernetes: Observation<KubernetesFacts>;
  /** Absent if LINSTOR is not installed. */
  readonly storage?: Observation<readonly StorageLine[]>;
  readonly certificates: readonly Pick<CertificateFinding, 'name' | 'daysLeft' | 'verdict'>[];
  /** Certificates and keys that are unreadable, or that the machines would reject. */
  readonly keyProblems: readonly Pick<FaultView, 'code' | 'title'>[];
  /** The CA with an unfinished rotation, as named on the command line. */
  readonly rotating?: string | undefined;
  readonly memory: Observation<JournalFacts>;
  /** Absent if backups were not checked. */
  readonly backups?: BackupFacts;
  /** The process that is currently working on this rack. */
  readonly workingPid?: number;
  /** A run that is active on any computer. */
  readonly operation?: { readonly host: string; readonly command: string } | undefined;
}

export interface BackupFacts {
  /** Age of the newest backup. Absent if there is none. */
  readonly ageHours?: number;
  /** The backup interval in the rack file. Absent if it has no backups section. */
  readonly everyHours?: number;
  /** The errors of the last restore test and the last bucket upload, if they failed. */
  readonly failures?: { readonly drill?: string | undefined; readonly copy?: string | undefined };
  /** The last successful restore test. `by` is the etcd that was used, and is absent if the file was only verified. */
  readonly drill?: { readonly date: string; readonly ageDays: number; readonly by?: string | undefined };
}

/** The result of a query: a value, a refusal or a timeout. */
export type Observation<Value> = Value | NoResponse;

/** A query that returned no value, with the reason. */
export interface NoResponse {
  /**
   * `refusal`: the other side or the network reported an error. `timeout`: nothing arrived in time, which is no evidence
   * of a failure.
   */
  readonly failure: 'refusal' | 'timeout';
  readonly silence: string;
  /** The reason is a full sentence about a specific cause, such as that the machine belongs to another cluster. */
  readonly isExplained?: true;
  /** A host responded, but one side rejected the other's certificate. */
  readonly isCertificateError?: true;
}

export interface MachineFacts extends Pick<MachineSpec, 'name' | 'role' | 'address'> {
  /** In stage `maintenance` the machine is waiting for a config and has no version to compare. */
  readonly talos: Observation<MachineStage>;
  /**
   * MAC addresses of the host that accepts the cluster's credentials at this address. Read only where a removed machine
   * might respond.
   */
  readonly macs?: readonly string[];
  /** The status of this control plane's etcd member. Absent for workers. */
  readonly etcd?: Observation<EtcdMemberView>;
}

/** One etcd member's own view of the cluster. */
export interface EtcdMemberView {
  readonly id: bigint;
  readonly hasLeader: boolean;
  /** Errors and alarms, as etcd words them. */
  readonly errors: readonly string[];
  /** The member list. Only available from a member that has a leader. */
  readonly members?: readonly Pick<EtcdMember, 'id' | 'hostname' | 'isLearner'>[];
}

export interface KubernetesFacts {
  readonly nodes: readonly NodeFacts[];
  /** `undefined` if the rack file has no `flux`. */
  readonly flux: FluxProgress | undefined;
  /** The run that holds the cluster lock, on any computer. */
  readonly lockHolder?: string | undefined;
}

export interface NodeFacts {
  readonly name: string;
  /** Why the node cannot run pods. Absent if it is Ready. */
  readonly problem?: string;
  /** The node is not Ready, but its kubelet still reports to Kubernetes. */
  readonly isReporting?: boolean;
  readonly isCordoned: boolean;
  /** An operation has cordoned the node, and uncordons it when it finishes. */
  readonly isCordonedByRackwright?: boolean;
  /** Why the node's upgrade failed, if it was left cordoned for that reason. */
  readonly upgradeFailure?: string | undefined;
  /** System UUID of the machine whose kubelet last reported under this name. */
  readonly uuid?: string | undefined;
  /** The node has the out-of-service taint: it was declared off, and its pods and volumes have moved. */
  readonly isOutOfService?: boolean;
}

export interface JournalFacts {
  /** The first install has not bootstrapped etcd yet, so there is no cluster to check. */
  readonly isInstalling: boolean;
  /** Machines that were installed from this computer. */
  readonly installed: ReadonlySet<string>;
  /** Maps machine name to reason. */
  readonly frozen: ReadonlyMap<string, string>;
  readonly removed: readonly Pick<RemovedMachine, 'name' | 'macs' | 'at' | 'isReplaced'>[];
  /** An etcd restore has not resumed Flux and LINSTOR yet. */
  readonly isRestoring?: boolean;
  /** The reason why operations are paused. */
  readonly paused?: string;
  /** Maps machine name to reason. */
  readonly locked: ReadonlyMap<string, string>;
  /** Steps that started and whose outcome is unknown. */
  readonly unfinished: readonly UnfinishedStep[];
}

export interface UnfinishedStep {
  readonly id: string;
  /**
   * The command line that started the step, without its approval flags. Absent if the journal has been compacted since.
   */
  readonly command?: string;
}

export const isNoResponse = (one: object): one is NoResponse => 'silence' in one;
/** Returns the response, or `undefined` if there was none. */
export const responseOf = <Facts extends object>(one: Facts | NoResponse | undefined): Facts | undefined =>
  one === undefined || isNoResponse(one) ? undefined : one;
/** Whether no machine is reachable, in which case the cause is not a single machine or etcd. */
export const isRackUnreachable = (machines: ClusterFacts['machines']): boolean =>
  machines.length > 1 && machines.every(({ talos }) => isNoResponse(talos) && talos.isExplained !== true);
/** Whether the query timed out, so that its subject is neither known to work nor known to have failed. */
export const isTimeout = (one: object | undefined): boolean =>
  one !== undefined && isNoResponse(one) && one.failure === 'timeout';
/** Whether Kubernetes has heard from the node's kubelet within the last minute. */
export const isKubeletAlive = ({ problem, isReporting }: NodeFacts): boolean =>
  problem === undefined || isReporting === true;
/** Returns a machine's Node, or `undefined` if it has none or Kubernetes did not respond. */
export const nodeOf = ({ kubernetes }: Pick<ClusterFacts, 'kubernetes'>, name: string): NodeFacts | undefined =>
  responseOf(kubernetes)?.nodes.find((node) => node.name === name);
/** Names the run that is changing the cluster, from this computer or another. */
export const activeRunOf = ({ workingPid, kubernetes, operation }: ClusterFacts): string | undefined =>
  workingPid === undefined ? (responseOf(kubernetes)?.lockHolder ?? operation?.host) : `process ${workingPid}`;
