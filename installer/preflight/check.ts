import type { Machine, TalosObservation } from '../../core/machines/machine.ts';
import type { Rack } from '../../core/machines/rack.ts';
import type { CheckResult } from '../../core/plan/check-result.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { MachineProbes, RackProbes } from './probes/probes.ts';

export type Finding = Pick<CheckResult, 'status' | 'says' | 'hint'>;

/** Everything that is known about a machine that is to be installed. */
export interface MachineSubject {
  readonly spec: RackSpec;
  readonly entry: MachineSpec;
  readonly rack: Rack;
  /** Absent until the machine has been seen. */
  readonly machine?: Machine;
  /** Absent while the machine is unreachable. */
  readonly talos?: TalosObservation;
  readonly probes: MachineProbes;
  /** This computer's time, in milliseconds since 1970. */
  readonly now: number;
}

export interface RackSubject {
  readonly spec: RackSpec;
  readonly rack: Rack;
  readonly probes: RackProbes;
}

interface CheckRow {
  readonly id: string;
  /** What the check verifies, in a few words. */
  readonly title: string;
  /** The check protects against permanent data loss and cannot be overridden. */
  readonly isFinal?: true;
  /** The check reads only the rack file, so its result is never unknown. */
  readonly isOfFile?: true;
}

/** A preflight check of one machine: a pure function of the known facts. */
export interface MachineCheck extends CheckRow {
  readonly evaluate: (subject: MachineSubject) => Finding;
}

/** A preflight check of the whole rack. If it fails, no disk is written. */
export interface RackCheck extends CheckRow {
  readonly evaluate: (subject: RackSubject) => Finding;
}

export const pass = (message: string): Finding => ({ status: 'pass', says: message });
export const fail = (message: string, hint: string): Finding => ({ status: 'fail', says: message, hint });
export const pending = (message: string, hint: string): Finding => ({ status: 'pending', says: message, hint });
export const unknown = (message: string, hint: string): Finding => ({ status: 'unknown', says: message, hint });

/** The result of a check that needs facts from an unreachable machine. */
export const notReachableYet = (name: string): Finding =>
  pending(`${name} is not reachable yet`, 'Wait for it to boot. If it does not come up, check its console.');
