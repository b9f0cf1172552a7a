import type { EtcdRestore } from '../../rack/memory/etcd-restore.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import type { AddPolicy } from '../node/add/run-node-add.ts';
import type { ReturnedMachine } from '../node/returned/find-returned.ts';
import type { RebootPolicy } from '../power/reboot/run-reboot.ts';
import type { ClusterFacts } from '../status/cluster-facts.ts';
import type { BadAccess } from './inspect/inspect-access.ts';
import type { RecoveryPowerState } from './inspect/inspect-power-states.ts';
import type { VipFacts } from './inspect/inspect-vip.ts';

/** The state reported by the machines and Kubernetes, plus what the journal records. */
export interface RecoveryFacts extends Pick<ClusterFacts, 'machines' | 'kubernetes' | 'storage' | 'memory'> {
  /** The other queries that gave no result, each as a phrase. */
  readonly unknown?: readonly string[];
  readonly restore?: ReturnType<EtcdRestore['stage']>;
  /** Machines whose reboot was requested and that are not back in service yet. */
  readonly rebooting?: readonly string[];
  /** Machines whose install started but was not confirmed. */
  readonly installing?: readonly string[];
  readonly badAccess?: readonly BadAccess[];
  readonly returned?: readonly ReturnedMachine[];
  /** Per out-of-service machine: the volumes that have too few replicas without it. */
  readonly shortages?: ReadonlyMap<string, readonly string[]>;
  /** Power state per non-voting control plane, where it has a power control. */
  readonly switches?: ReadonlyMap<string, RecoveryPowerState>;
  readonly vip?: VipFacts;
  /** Per control plane: the durations of etcd's recent slow disk syncs. */
  readonly slowSyncs?: ReadonlyMap<string, readonly string[]>;
}

/** A detected occurrence of a recovery case. */
export interface RecoveryFinding {
  /** The machine's name in the rack file. Absent if the case is not about a single machine. */
  readonly machine?: string;
  /** The problem and its effect on the cluster. */
  readonly says: string;
  /** The supporting observations, one per line. */
  readonly evidence: readonly string[];
  /** The finding depends on a timeout, so it counts only if the operator names its case with `--case`. */
  readonly isUnproven?: boolean;
}

/** One recovery case: how it is detected and how it is repaired. */
export interface RecoveryCase {
  readonly kind: string;
  /** The case makes live machines look dead, so `--case` cannot skip it to start a restore. */
  readonly isMisleading?: boolean;
  readonly find: (facts: RecoveryFacts) => RecoveryFinding | undefined;
  /** Shows the plan, asks for approval and runs it. */
  readonly recover: (
    rack: OpenRack,
    finding: RecoveryFinding,
    policy: AddPolicy & RebootPolicy,
    facts: RecoveryFacts,
  ) => Promise<RunOutcome>;
}
