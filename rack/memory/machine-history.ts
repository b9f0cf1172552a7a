import type { Memory, StepHistory } from '../../core/plan/step.ts';
import type { DiskId } from '../machines/matching/resolve-disk.ts';

/** Ids of the steps that write a machine's disk. The journal records the machine's history under them. */
export const installStepId = (name: string) => `install/${name}`;
export const resetStepId = (name: string) => `reset/${name}`;
export const upgradeStepId = (name: string) => `upgrade/${name}`;
export const rollbackStepId = (name: string) => `rollback/${name}`;
/** Applies a machine config. It writes no disk, but takes the machine down if a reboot is needed. */
export const settingsStepId = (name: string) => `settings/${name}`;

/** What is journalled when a machine is told to install or reset. */
export interface MachineSnapshot {
  /** The boot that it was in at the time. */
  readonly bootMark?: string | undefined;
  /** The disk that is written. */
  readonly disk?: DiskId | undefined;
  /** Identifies the machine later, even under another name. */
  readonly macs: readonly string[];
  /** It was recorded as a member without having responded as one, so `macs` may be those of its replacement. */
  readonly isUnverified?: true;
}

export interface MachineHistory extends MachineSnapshot {
  /** The step was started and its outcome is unknown. */
  readonly isUncertain: boolean;
  /** The step was confirmed as done. */
  readonly isConfirmed: boolean;
  readonly wasStarted: boolean;
}

/** Decodes the history of such a step. The inverse is `encodeMachineSnapshot`. */
export function decodeMachineHistory({ uncertain, confirmed, memory }: StepHistory): MachineHistory {
  const { bootMark, disk, unverified } = memory ?? {};
  return {
    isUncertain: uncertain,
    isConfirmed: confirmed,
    wasStarted: uncertain || confirmed,
    ...(bootMark === undefined ? {} : { bootMark }),
    ...(disk === undefined ? {} : { disk: disk as DiskId }),
    ...(unverified === undefined ? {} : { isUnverified: true }),
    macs: decodeMacs(memory),
  };
}

/** The oldest journals have a single MAC address, under the key `mac`. */
export const decodeMacs = (memory: Memory | undefined): readonly string[] =>
  (memory?.['macs'] ?? memory?.['mac'] ?? '').split(' ').filter((mac) => mac !== '');

export const encodeMachineSnapshot = ({ bootMark, disk, macs, isUnverified }: MachineSnapshot): Memory => ({
  ...(isUnverified === undefined ? {} : { unverified: 'true' }),
  ...(bootMark === undefined ? {} : { bootMark }),
  ...(disk === undefined ? {} : { disk }),
  ...(macs.length === 0 ? {} : { macs: macs.join(' ') }),
});
