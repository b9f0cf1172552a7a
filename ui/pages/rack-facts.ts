import type { BootTimelines } from '../../core/boots/boot-timeline.ts';
import type { MachineReport } from '../../core/machines/machine-report.ts';
import type { GateResult } from '../../core/plan/survey-gates.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { emptyView, type RunView } from '../run/run-view.ts';

/** What was last told of a part of the rack. Nothing yet: it is being asked. `problem`: why nobody could tell it the last time. */
export interface Reading<Value> {
  readonly value?: Value;
  readonly problem?: string;
}

/** A list as its command prints it. */
export interface Listed {
  readonly heads: readonly string[];
  readonly rows: readonly {
    readonly id: string;
    readonly cells: readonly string[];
    /** Those that it is about. */
    readonly machines: readonly string[];
    readonly isTrouble?: boolean;
  }[];
}

/** A rack that this person has worked on. */
export interface KnownRack {
  readonly name: string;
  readonly now: string;
  readonly lastSeen: string;
  readonly outcome: string;
}

/** A machine as the rack file has it: known before any machine has answered. */
export interface MachinePlace {
  readonly name: string;
  readonly rack?: string;
  /** Height unit of that rack, counted from the floor. */
  readonly unit?: number;
}

/** Everything that the pages of the screen are drawn from. They ask nobody and keep nothing. */
export interface RackFacts {
  readonly racks: Reading<readonly KnownRack[]>;
  /** Name of the rack that is looked at; absent where none was chosen yet. */
  readonly rack?: string;
  /** Its rack file as it is typed; absent where only what is kept of its runs is known. */
  readonly rackFile?: string;
  /** The value of --state, if it was given. */
  readonly state?: string;
  /** The run that is under way, or the last one. */
  readonly run: RunView;
  readonly isAtWork: boolean;
  /** The screen is that of the run itself. */
  readonly isOwnRun?: boolean;
  /** In the order of the rack file. */
  readonly places: Reading<readonly MachinePlace[]>;
  readonly machines: Reading<readonly MachineReport[]>;
  readonly checks: Reading<readonly StatusLine[]>;
  /** Of all that may go down. */
  readonly gates: Reading<readonly GateResult[]>;
  readonly storage: Reading<Listed>;
  readonly platform: Reading<Listed>;
  readonly journal: Reading<Listed>;
  /** Of all runs that are remembered. */
  readonly boots: Reading<BootTimelines>;
  /** The last lines of the machine that is looked at. */
  readonly kernel: Reading<readonly string[]>;
  /** Names of the network interfaces of this computer. */
  readonly interfaces: readonly string[];
  /** Whoever looks on has no actions. */
  readonly isReadOnly: boolean;
}

/** What is known before anybody has looked, for somebody who only looks on. */
export const noFacts: RackFacts = {
  run: emptyView,
  isAtWork: false,
  racks: {},
  places: {},
  machines: {},
  checks: {},
  gates: {},
  storage: {},
  platform: {},
  journal: {},
  boots: {},
  kernel: {},
  interfaces: [],
  isReadOnly: true,
};

/** Somebody may have the rack for a moment, or for a run that has not said a word yet: that does not bring the last one back. */
export const isUnderWay = ({ isAtWork, run }: RackFacts): boolean => isAtWork && run.outcome === undefined;

/** What was well when it was last told may not be any more: it must not be taken for the present. */
export function caveatOf(...readings: readonly Reading<unknown>[]): string | undefined {
  const old = readings.find(({ value, problem }) => value !== undefined && problem !== undefined);
  return old === undefined ? undefined : `Out of date, because asking again has failed: ${old.problem}`;
}
