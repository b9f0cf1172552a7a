import type { Journal, JournalRecord } from '../../core/journal/journal.ts';
import type { Disk } from '../../core/machines/machine.ts';
import type { CheckResult } from '../../core/plan/check-result.ts';
import type { DiskId } from '../machines/matching/resolve-disk.ts';
import {
  type ApprovedCertificate,
  type ApprovedDisk,
  approvedCertificates,
  approvedDisks,
  lastPlan,
} from './approved-plans.ts';
import { decideRelease } from './decide-release.ts';
import { type EtcdRestore, etcdRestore } from './etcd-restore.ts';
import { frozenMachines, type NetworkBoots, networkBootsOf } from './frozen-machines.ts';
import {
  decodeMachineHistory,
  installStepId,
  type MachineHistory,
  resetStepId,
  rollbackStepId,
  upgradeStepId,
} from './machine-history.ts';
import { type RemovedMachine, removedFinder, removedMachines } from './removed-machines.ts';
import type { SentConfig } from './sent-config.ts';
import { unfinishedDisk } from './unfinished-disk.ts';

/**
 * The state of a rack that cannot be read from its machines. All access goes through this interface, which hides where
 * it is stored (the local journal).
 */
export interface RackMemory {
  readonly installOf: (machine: string) => MachineHistory;
  readonly resetOf: (machine: string) => MachineHistory;
  readonly upgradeOf: (machine: string) => MachineHistory;
  /** etcd was bootstrapped or found running (see `detectCluster`), so there is a cluster with data to lose. */
  readonly hasCluster: () => boolean;
  readonly hasKeys: () => boolean;
  /** A test volume in the default pool was verified. */
  readonly hasVolumes: () => boolean;
  readonly restore: EtcdRestore;
  readonly lastPlan: () => ReturnType<typeof lastPlan>;
  readonly approvedDisks: () => ReadonlyMap<string, ApprovedDisk>;
  readonly approvedCertificates: () => ReadonlyMap<string, ApprovedCertificate>;
  /** See `unfinishedDisk`. */
  readonly unfinishedDisk: (machine: string) => DiskId | undefined;
  /** The last config sent to a machine; `undefined` if it was sent from elsewhere or before configs were recorded. */
  readonly sentConfig: (machine: string) => SentConfig | undefined;
  readonly removedMachines: () => readonly RemovedMachine[];
  readonly findRemoved: (macs: readonly string[]) => RemovedMachine | undefined;
  /** Keyed by name, with the reason. */
  readonly frozenMachines: () => ReadonlyMap<string, string>;
  readonly networkBootsOf: (machine: string) => NetworkBoots | undefined;
  /** See `decideRelease`. */
  readonly decideRelease: (machine: string, mac?: string) => readonly string[] | undefined;

  readonly recordApproval: (approval: Omit<Extract<JournalRecord, { type: 'plan.approved' }>, 'type'>) => Promise<void>;
  /** Records the overridden checks, with what was observed and the operator's reason. */
  readonly recordOverrides: (checks: readonly CheckResult[]) => Promise<void>;
  /**
   * Records the layout of a disk that is about to be overwritten: partition offsets, types and UUIDs, and the UUIDs of
   * their contents. It helps recovery if it was the wrong disk (docs/runbooks/wrong-disk.md). A blank disk is not
   * recorded.
   */
  readonly recordDiskLayout: (machine: string, disk: Disk, id: DiskId) => Promise<void>;
  readonly recordConfig: (machine: string, sent: SentConfig) => Promise<void>;
  /** Marks the machine as not installed, so that it can be installed again. */
  readonly forgetInstall: (machine: string, reason: string) => Promise<void>;
  /** Allows another reset of an installed machine. */
  readonly allowReset: (machine: string, reason: string) => Promise<void>;
  /** Allows another upgrade of a machine. */
  readonly allowUpgrade: (machine: string, reason: string) => Promise<void>;
  /** Allows another rollback of a machine. */
  readonly allowRollback: (machine: string, reason: string) => Promise<void>;
  /** Records that an unreachable machine was removed. It is not network-booted until an operator releases it. */
  readonly recordRemoval: (machine: string, macs: readonly string[]) => Promise<void>;
  readonly recordNetworkBoot: (machine: string, mac: string) => Promise<void>;
  /** Ignores the machine's boot requests until an operator releases it. */
  readonly freeze: (machine: string, reason: string) => Promise<void>;
  /** `macs` identifies a removed machine; an empty list releases the frozen one. */
  readonly release: (machine: string, reason: string, macs: readonly string[]) => Promise<void>;
}

/** The last step of the volume test. */
export const volumeProvenStepId = 'volume/removed';

export function rackMemory(journal: Pick<Journal, 'entries' | 'pastOf' | 'append'>): RackMemory {
  const installOf = (machine: string) => decodeMachineHistory(journal.pastOf(installStepId(machine)));
  const forgetInstall = async (machine: string, reason: string) => {
    if (installOf(machine).wasStarted)
      await journal.append({ type: 'step.permitted', step: installStepId(machine), reason });
  };
  return {
    installOf,
    resetOf: (machine) => decodeMachineHistory(journal.pastOf(resetStepId(machine))),
    upgradeOf: (machine) => decodeMachineHistory(journal.pastOf(upgradeStepId(machine))),
    hasCluster: () => journal.pastOf('bootstrap-etcd').confirmed,
    hasKeys: () => journal.pastOf('secrets').confirmed,
    hasVolumes: () => journal.pastOf(volumeProvenStepId).confirmed,
    restore: etcdRestore(journal),
    lastPlan: () => lastPlan(journal.entries),
    approvedDisks: () => approvedDisks(journal.entries),
    approvedCertificates: () => approvedCertificates(journal.entries),
    unfinishedDisk: (machine) => unfinishedDisk(journal.entries, machine),
    sentConfig(machine) {
      const last = journal.entries.findLast(
        ({ record }) => record.type === 'config.sent' && record.machine === machine,
      );
      return last?.record.type === 'config.sent' ? last.record : undefined;
    },
    removedMachines: () => removedMachines(journal.entries),
    findRemoved: removedFinder(journal),
    frozenMachines: () => frozenMachines(journal.entries),
    networkBootsOf: (machine) => networkBootsOf(machine, journal.entries),
    decideRelease: (machine, mac) => decideRelease(journal.entries, machine, mac),
    recordApproval: (approval) => journal.append({ type: 'plan.approved', ...approval }),
    async recordOverrides(checks) {
      for (const { check, machine, says, override } of checks) {
        if (override === undefined) continue;
        const whose = machine === undefined ? {} : { machine };
        await journal.append({ type: 'check.overridden', check, ...whose, says, reason: override });
      }
    },
    async recordDiskLayout(machine, { path, sizeBytes, layout = [] }, disk) {
      if (layout.length === 0) return;
      await journal.append({ type: 'disk.kept', machine, disk, path, sizeBytes: String(sizeBytes), layout });
    },
    recordConfig: (machine, sent) => journal.append({ type: 'config.sent', machine, ...sent }),
    forgetInstall,
    allowReset: (machine, reason) => journal.append({ type: 'step.permitted', step: resetStepId(machine), reason }),
    allowUpgrade: (machine, reason) => journal.append({ type: 'step.permitted', step: upgradeStepId(machine), reason }),
    allowRollback: (machine, reason) =>
      journal.append({ type: 'step.permitted', step: rollbackStepId(machine), reason }),
    async recordRemoval(machine, macs) {
      await journal.append({ type: 'machine.removed', machine, macs });
      await forgetInstall(machine, `${machine} was removed`);
    },
    recordNetworkBoot: (machine, mac) => journal.append({ type: 'machine.netbooted', machine, mac }),
    freeze: (machine, reason) => journal.append({ type: 'machine.frozen', machine, reason }),
    release: (machine, reason, macs) => journal.append({ type: 'machine.released', machine, reason, macs }),
  };
}
