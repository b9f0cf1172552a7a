import type { BootTimelines } from '../../core/boots/boot-timeline.ts';
import type { ExitCode, FaultView } from '../../core/fault.ts';
import type { CheckResult } from '../../core/plan/check-result.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import type { Millis } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import { memoizeByObject } from './memoize-by-object.ts';

/** The state derived from a run's events. Renderers draw from it and add nothing to it. */
export interface RunView {
  readonly command: string;
  readonly rack: string;
  readonly startedAt?: string;
  readonly listening?: { readonly interface: string; readonly address: string; readonly services: readonly string[] };
  /** In the order of the rack file. */
  readonly machines: readonly MachineView[];
  /** Machines that requested a boot and are not in the rack file. */
  readonly strangers: readonly UnknownMachineView[];
  /** The last boot of each machine. */
  readonly boots: BootTimelines;
  /** The last boot file transfer. */
  readonly transfer?: TransferView;
  /** How many packets were dropped, by reason. */
  readonly drops: ReadonlyMap<string, number>;
  /** Failed checks, including overridden ones. */
  readonly failedChecks: readonly FailedCheck[];
  /** In the order of the plan. */
  readonly steps: readonly StepView[];
  readonly plan?: PlanView;
  /** Digest of the plan that was approved. */
  readonly approved?: string;
  /** The reason that the run is paused. */
  readonly paused?: string;
  /** The steps that were in progress when the run was interrupted. */
  readonly interrupted?: readonly string[];
  readonly outcome?: OutcomeView;
}

export interface FailedCheck extends CheckResult {
  /** The check cannot be overridden. */
  readonly isFinal?: true;
}

export interface MachineView {
  readonly name: string;
  readonly role: string;
  readonly address?: string;
  /** The Talos stage, or `booting` while the firmware runs. */
  readonly stage?: string;
  readonly boot?: { readonly mac: MacAddress; readonly firmware: string; readonly decision: string };
}

export interface UnknownMachineView {
  readonly mac: MacAddress;
  readonly address?: string;
  readonly firmware?: string;
  readonly reason: string;
  /** The machine was found by discovery and is not held. */
  readonly isFound?: true;
}

export interface TransferView {
  readonly address: string;
  readonly file: string;
  readonly protocol: string;
  readonly bytes: number;
  readonly complete: boolean;
}

export type StepStatus = 'planned' | 'waiting' | 'running' | 'done' | 'failed' | 'held';

export interface StepView {
  readonly id: string;
  readonly title: string;
  readonly machine?: string;
  readonly status: StepStatus;
  /** Time of the step's first event. */
  readonly since?: string;
  /** What the step is waiting for, or why it was held. */
  readonly reason?: string;
  /** When the step times out, as Unix time in milliseconds. Absent if it has no timeout. */
  readonly deadline?: Millis;
  readonly fault?: FaultView;
}

export interface OutcomeView {
  readonly text: string;
  readonly exitCode: ExitCode;
  readonly next?: string;
  readonly fault?: FaultView;
}

export const emptyView: RunView = {
  command: '',
  rack: '',
  machines: [],
  strangers: [],
  boots: new Map(),
  drops: new Map(),
  failedChecks: [],
  steps: [],
};

/** Returns the time of a step's first event, as Unix time in milliseconds. */
export const stepStartTime = memoizeByObject(({ since }: StepView) =>
  since === undefined ? undefined : parseTimestamp(since),
);

/** Whether the step is waiting or running. */
export const isActive = (step: StepView): boolean => step.status === 'waiting' || step.status === 'running';
