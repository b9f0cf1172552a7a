import type { CheckResult } from './check-result.ts';
import type { GateResult } from './preview-gates.ts';

/** A plan as plain data, as it is shown and approved before anything is written. */
export interface PlanView {
  readonly rack: string;
  /** SHA-256 of what the operator approves. A plan with a different effect has a different digest. */
  readonly digest: string;
  readonly machines: readonly PlannedMachine[];
  readonly steps: readonly PlannedStep[];
  /** Preflight check results; absent if none ran. */
  readonly checks?: readonly CheckResult[];
  /** Gate results at planning time; absent if the gates were not evaluated. */
  readonly gates?: readonly GateResult[];
  /** Estimated total duration. */
  readonly estimatedMinutes?: number;
}

export interface PlannedMachine {
  readonly name: string;
  readonly role: string;
  /** Its current address, and its address after the install. */
  readonly from: string;
  readonly address: string;
  readonly uuid?: string;
  readonly macs: readonly string[];
  /**
   * Fingerprint of its maintenance-mode certificate, as shown on its console. Only a machine that presents it is
   * written.
   */
  readonly fingerprint?: string;
  /** Absent while the machine is unreachable. */
  readonly known?: MachineProof;
  /** The install disk. Absent if Talos is already installed or a check blocks the machine. */
  readonly writes?: PlannedDisk;
  /** Data disks that are wiped or turned into a storage pool. */
  readonly pool?: readonly PlannedDisk[];
  /** A partition that is wiped on a disk that is otherwise kept. */
  readonly wipesPartition?: PlannedPartition;
  /** The checks that block writes to this machine. */
  readonly blockedBy?: readonly string[];
  /** The machine config diff against the running config, or against an empty one. Contains no secrets. */
  readonly changes?: readonly PlannedChange[];
}

/**
 * How a machine's identity was verified, given that an impostor could replay its MAC address and UUID.
 * - `proven`: by a key that only the machine has.
 * - `compared`: the operator compared the certificate with its console.
 * - `trusted`: the rack file declares the network trusted.
 * - `claimed`: not verified yet.
 */
export interface MachineProof {
  readonly kind: 'proven' | 'compared' | 'trusted' | 'claimed';
  /** Explanation; for `trusted`, the operator's own text. */
  readonly because: string;
}

/** One changed config value. No `before` means added; no `after` means removed. */
export interface PlannedChange {
  /** `main`, or kind and name. */
  readonly document: string;
  readonly path: string;
  readonly before?: string;
  readonly after?: string;
}

/** Every disk that the plan writes on a machine. */
export const disksWritten = ({ writes, pool = [] }: PlannedMachine): readonly PlannedDisk[] =>
  writes === undefined ? pool : [writes, ...pool];

export interface PlannedDisk {
  readonly path: string;
  readonly serial?: string;
  readonly wwid?: string;
  readonly model?: string;
  readonly sizeBytes: string;
  /** The current contents, which will be lost; empty for a blank disk. */
  readonly signatures: readonly string[];
}

export interface PlannedPartition {
  readonly label: string;
  /** The data that will be lost. */
  readonly contents: string;
}

export interface PlannedStep {
  readonly id: string;
  readonly title: string;
  readonly machine?: string;
  readonly after: readonly string[];
  /** The gates evaluated right before the step is applied; absent if there are none. */
  readonly gates?: readonly {
    readonly id: string;
    readonly title: string;
    /** The operator's reason for overriding the gate. */
    readonly override?: string;
  }[];
  readonly estimatedMinutes?: number;
}
